name: Pull request

on:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  readme:
    name: The README's commands
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      MAVEN_ARGS: --batch-mode
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: mvn -q -Pdemo
      - run: mvn -T2 verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.os }}
          path: |
            **/target/*-reports
            **/target/tidemark

  gate:
    name: The gate
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v3
      # As root, the gate installs what it needs.
      - run: |
          sudo git config --system --add safe.directory "$PWD"
          sudo --set-home env "PATH=$PATH" "JAVA_HOME_25=$JAVA_HOME" CI=true .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-gate
          path: |
            **/target/*-reports
            **/target/tidemark
