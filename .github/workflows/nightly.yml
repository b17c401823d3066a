name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "names=$(.ci/full list | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"

  # With a job for each part, a failure names its part. A part that cannot run here fails.
  full:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # A benchmark builds an earlier release.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v3
      # As root, the checks install what they need and start container engines.
      - run: |
          sudo git config --system --add safe.directory "$PWD"
          sudo --set-home env "PATH=$PATH" "JAVA_HOME_25=$JAVA_HOME" CI=true MUST_RUN=1 \
            .ci/full ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: |
            **/target/*-reports
            **/target/tidemark
