# SPDX-License-Identifier: MIT
# Runs the README's two commands on a bare Debian 12, and then the extended tests. They install the packages that they need.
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
  cancel-in-progress: true

jobs:
  debian-12:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init # Reaps orphaned processes, which the container's first process would not do.
    env:
      DEBIAN_FRONTEND: noninteractive
      LANG: C.UTF-8
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The style check compares its list of exempt files with the history.
          persist-credentials: false
      - run: tools/demo.sh
      - run: tests/run.sh
      - run: tests/run.sh extended
        if: ${{ !cancelled() }}
