#!/bin/bash
# SPDX-License-Identifier: MIT
# From a bare Debian 12 to a report in some minutes: installs what is missing, builds the kparse command, and lets it
# report on a capture of a frozen broker, or on those that are named:  tools/demo.sh [CAPTURE...]
set -euo pipefail
captures=()
for capture; do captures+=("$(realpath "$capture")"); done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/packages.sh

# With ccache and -Werror, the compiler's commands are those of tests/run.sh, which then reuses this build.
# Other compilers may have other warnings, and these must not stop the demo.
install_packages $build_packages ccache
strict=OFF
if [[ $(uname -m) == x86_64 && $(${CXX:-c++} --version) == *'(Debian 12.2.'* ]]; then strict=ON; fi
cmake --preset release -DKPARSE_TESTS=OFF -DKPARSE_WERROR=$strict >/dev/null
cmake --build --preset release --target kparse_command
kparse=build/release/bin/kparse

[ ${#captures[@]} -gt 0 ] || captures=(samples/incidents/broker-stall.pcap.zst)
echo
echo "\$ kparse report ${captures[*]}"
$kparse report "${captures[@]}"
$kparse report --quiet --format html --output build/report.html "${captures[@]}"
echo
echo "The same with charts, for a browser: $PWD/build/report.html"
