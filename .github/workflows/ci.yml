name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      shard:
        description: A name from .ci/run --list. Empty runs the tests of every push.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade tests build the previous release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default. Some tests run a broker on the oldest supported Java.
          java-version: |
            17
            25
      # .ci/run installs actionlint with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # As root, because the tests of the packages boot systemd in namespaces, and a skipped test fails the run.
      - name: .ci/run ${{ inputs.shard }}
        env:
          SHARD: ${{ inputs.shard }}
        run: sudo --preserve-env --set-home env "PATH=$PATH" .ci/run --long ${SHARD:+"$SHARD"}
      - name: Collect reports and logs
        if: failure()
        run: |
          sudo find . -type f \( -path '*/target/*-reports/*' -o -path '*/target/it/*.log' \) ! -name '0000*.log' -print0 |
            sudo tar --null --files-from=- --create --gzip --file="$RUNNER_TEMP/logs.tar.gz"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ inputs.shard || 'push' }}-${{ github.run_attempt }}
          path: ${{ runner.temp }}/logs.tar.gz
          retention-days: 14
