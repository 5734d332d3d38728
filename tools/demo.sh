#!/bin/bash
# SPDX-License-Identifier: MIT
# From Debian 12 or 13, or macOS with Homebrew, to a report: installs what is missing, shows records with their headers,
# builds the kparse command, and reports on a frozen broker, or on the captures that are named:  tools/demo.sh [CAPTURE...]
set -euo pipefail
captures=()
for capture; do
  case $capture in -h | --help) sed -n '3,4s/^# //p' "${BASH_SOURCE[0]}"; exit ;; esac
  [ -f "$capture" ] || [ -d "$capture" ] || { echo "tools/demo.sh: $capture is neither a file nor a directory" >&2; exit 3; }
  [[ $capture == /* ]] || capture=$PWD/$capture
  captures+=("$capture")
done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/packages.sh

command -v tshark >/dev/null || install_packages $tshark_package || true
tools/demo-records.sh ${captures[@]+"${captures[@]}"}  # bash 3.2 takes an empty array for unset.
echo

if [ -x build/release/bin/kparse ]; then
  echo "kparse is already built. This takes a few seconds, or minutes if its sources have changed."
else
  echo "Building kparse takes 10 to 20 minutes on two cores."
fi

# With ccache and -Werror, the compiler's commands are those of tests/run.sh, which then reuses this build.
install_packages $build_packages ccache
install_toolchain
[ "$(cmake -P tools/cmake/jobs.cmake)" != 1 ] || echo "Only one compiler runs at a time here, so a first build takes twice as long."
tests=OFF
if grep -qs '^KPARSE_TESTS:BOOL=ON' build/release/CMakeCache.txt && [ -d build/release/tests ]; then tests=ON; fi
configure_preset release -DKPARSE_TESTS=$tests
cmake --build --preset release --target kparse_command
echo
tools/demo-report.sh build/release/bin/kparse build ${captures[@]+"${captures[@]}"}
