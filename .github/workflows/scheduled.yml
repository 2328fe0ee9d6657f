# The stages of `make check-full` that catch a wrong statistic or a data race. They are too slow for each push.
# Also the README's commands, whose profile .ci/run does not build.
name: Scheduled

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      matrix:
        image: ['debian:12', 'debian:13']
    container:
      image: ${{ matrix.image }}
      options: --init --shm-size 2g
    steps:
      - run: apt-get update -q && apt-get install -qy --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v3
      - run: sh deploy/bootstrap demo && make demo
      - run: sh deploy/bootstrap && make check

  oracles:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init
    steps:
      - run: apt-get update -q && apt-get install -qy --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # It installs the compiler and Node.js, and the tests install meta and netmeta with it.
      - uses: mamba-org/setup-micromamba@v3
      - run: sh deploy/bootstrap check-full
      - run: make check STAGES='check-metafor check-kappa'
      - name: No oracle was missing
        run: grep ', 0 skipped$' build/totals/sum

  threads:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      # The thread sanitizer turns address randomisation off, which Docker's default seccomp profile forbids.
      options: --init --security-opt seccomp=unconfined
    steps:
      - run: apt-get update -q && apt-get install -qy --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - run: sh deploy/bootstrap
      - run: setarch -R make check STAGES='check-threads@tsan check-planted-race@tsan'
