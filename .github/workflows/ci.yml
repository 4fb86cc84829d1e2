name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # .ci/run installs its tools from Debian's packages, as root. Tests of child processes need an init process.
    container:
      image: debian:13
      options: --init --shm-size=2g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates curl git libatomic1 procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The formatter needs the history to find the files that changed since the last release.
      - uses: actions/checkout@v7
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - name: Install Maven
        run: |
          curl -fsSL https://archive.apache.org/dist/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz | tar -xz -C /opt
          echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: test-reports, path: '**/target/surefire-reports', if-no-files-found: ignore}
