# Runs .ci/run, which builds Otento and runs both levels of tests, on Debian 12.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12
      # The fault and package tests create network namespaces and mount file systems. --init reaps the nodes that tests leave
      # to process 1, and Chromium needs more shared memory than the default.
      options: --privileged --init --shm-size=2g
    env:
      CCACHE_DIR: /tmp/ccache
    steps:
      - name: Install git
        # Without git, the checkout is a tarball, and the lint tests cannot list the repository's files.
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --global --add safe.directory "$GITHUB_WORKSPACE"

      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # clang-tidy checks the folders that recent commits touched.
          persist-credentials: false

      - uses: actions/cache@v4
        with:
          path: /tmp/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-

      - name: Build and test
        run: .ci/run

      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: test-results
          path: build/test-results
