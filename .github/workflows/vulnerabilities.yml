name: Vulnerabilities

on:
  schedule:
    - cron: "43 4 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The bills of materials list what is shipped. The poms also name old brokers, which only tests use.
  osv:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - run: deploy/package
      - uses: google/osv-scanner-action/osv-scanner-action@v2.3.8
        with:
          scan-args: |-
            --lockfile=deploy/target/kmirrord.cdx.json
            --lockfile=storage-bridge/dist/target/kmirrord-bridge.cdx.json
