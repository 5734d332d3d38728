#!/bin/bash
# SPDX-License-Identifier: MIT
# Sourced by each check of tests/project/portability.sh, which runs them in the root of the repository.
set -euo pipefail
# shellcheck source=tools/packages.sh
. tools/packages.sh
# shellcheck source=tools/packaging/cross_compiler.sh
. tools/packaging/cross_compiler.sh

skip() {
  echo "Skipped: $1"
  exit 77
}

fail() {
  echo "WRONG $1" >&2
  exit 1
}

# Asks for a package that surely exists, so that a wrong requirement fails the check instead of skipping it.
need_pypi() {
  [ -x build/pypi/bin/pip ] || python3 -m venv build/pypi
  build/pypi/bin/pip download --quiet --disable-pip-version-check --retries 1 --no-deps --dest build/pypi wheel ||
    skip "PyPI cannot be reached"
}

[[ $(uname -m) == x86_64 && $(cat /etc/debian_version 2>/dev/null) == 12.* ]] || skip "this needs Debian 12 on x86-64"
install_toolchain
