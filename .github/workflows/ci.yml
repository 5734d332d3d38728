# SPDX-License-Identifier: MIT
# Runs the README's two commands on a bare Debian 12, and then the extended tests. They install the packages that they need.
# The other jobs build the command for Ubuntu, macOS and Windows, and run it on the samples there.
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
      - uses: mamba-org/setup-micromamba@v3 # The scripts install GCC, CMake and Python with it.
      - run: tools/demo.sh
      - run: tests/run.sh
      - run: tests/run.sh extended
        if: ${{ !cancelled() }}

  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - run: tools/demo.sh
      - run: python3 tests/project/first_run/sample_facts.py build/release/bin/kparse

  macos:
    runs-on: macos-15
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tools/demo.sh
      - run: python3 tests/project/first_run/sample_facts.py build/release/bin/kparse
      - run: .github/bundle-macos.sh build/kparse-macos
      - run: tests/run.sh
        if: ${{ !cancelled() }}

  windows-build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates
      - uses: mamba-org/setup-micromamba@v3
      - run: tools/windows.sh
      - uses: actions/upload-artifact@v7
        with:
          name: windows
          path: |
            build/windows/kparse.exe
            build/windows/licences.txt
          if-no-files-found: error
          retention-days: 7

  windows:
    needs: windows-build
    runs-on: windows-2025
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: windows
          path: build/windows
      - run: python tests/project/first_run/sample_facts.py build/windows/kparse.exe
