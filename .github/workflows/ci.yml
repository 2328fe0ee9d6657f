name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # Debian 12 has clang-format 14, and Chromium as a package.
    container:
      image: debian:12
      options: --init --shm-size 2g
    steps:
      - run: apt-get update -q && apt-get install -qy --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade tests build the newest release
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # It installs the compiler and Node.js, and the tests install MongoDB with it.
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/evidenced
          key: checks-${{ github.sha }}
          restore-keys: checks-
      - run: .ci/run
