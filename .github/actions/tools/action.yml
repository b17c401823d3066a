name: Tools
description: Installs the JDK, Maven and Node.js that the build and its checks need.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - shell: bash
      run: |
        bin=$(.ci/maven)/bin
        if [ "$RUNNER_OS" = Windows ]; then bin=$(cygpath -w "$bin"); fi
        echo "$bin" >> "$GITHUB_PATH"
