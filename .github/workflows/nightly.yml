name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          # The API is compared with a released commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      - uses: mamba-org/setup-micromamba@v2
      # As root, the checks install what they need and start container engines.
      - run: |
          sudo git config --system --add safe.directory "$PWD"
          sudo --set-home env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JAVA_HOME_25=$JAVA_HOME_25_X64" CI=true .ci/full
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            **/target/*-reports
            **/target/tidemark
