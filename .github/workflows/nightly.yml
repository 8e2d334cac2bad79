name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          shards=$(.ci/run --list | jq --raw-input . | jq --slurp --compact-output .)
          echo "shards=$shards" >>"$GITHUB_OUTPUT"

  push:
    uses: ./.github/workflows/ci.yml

  # Includes the shard "docker": the runner has a Docker engine.
  shard:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list.outputs.shards) }}
    uses: ./.github/workflows/ci.yml
    with:
      shard: ${{ matrix.shard }}

  # The shards repeat their pinned seeds. This job plays seeds that have never run.
  new-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 110
    strategy:
      fail-fast: false
      matrix:
        include:
          - test: ClaimsIT
            options: -Dclaims.minutes=60
            outcomes: " ms  (seed [0-9]+:|VIOLATION|OUTCOME)"
          - test: TwinIT
            options: -Dtwin.minutes=60
            outcomes: " twin: seed-"
          - test: DisasterIT
            options: -Dconsistent.seed=${{ github.run_id }}00 -Dconsistent.rounds=26
            outcomes: seed=[0-9]+|SUMMARY
    env:
      TEST: ${{ matrix.test }}
      OPTIONS: ${{ matrix.options }}
      OUTCOMES: ${{ matrix.outcomes }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      # As root, because histories with a full disk mount volumes.
      - run: >-
          sudo --preserve-env --set-home env "PATH=$PATH"
          ./mvnw -B -pl it -am verify -Dit.test="$TEST" -Dtest=none -Dtest.jvm.args="$OPTIONS"
          -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
        timeout-minutes: 100
      - if: always()
        run: sudo chown -R "$USER" it/target
      - name: Print each seed, its scenario and its outcome
        if: always()
        run: grep -hE "$OUTCOMES" it/target/failsafe-reports/*".$TEST-output.txt"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-new-seeds-${{ matrix.test }}-${{ github.run_attempt }}
          path: |
            it/target/failsafe-reports
            it/target/it/**/*.log
            !it/target/it/**/0000*.log
          retention-days: 14

  # The commands of the README, from a clean clone and without root. The brokers of the tests run on each supported Java.
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: ["17", "21", "25"]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            ${{ matrix.java }}
            25
      - run: cli/mirrorctl demo
      - run: KMIRRORD_TEST_BROKER_JAVA="$JAVA_HOME_${{ matrix.java }}_X64" ./mvnw -B verify
