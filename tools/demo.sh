#!/bin/bash
# SPDX-License-Identifier: MIT
# From a bare Debian 12 to a report in some minutes: installs what is missing, builds the kparse command, and lets it
# report on a capture of a frozen broker, or on those that are named:  tools/demo.sh [CAPTURE...]
set -euo pipefail
captures=()
for capture; do captures+=("$(realpath "$capture")"); done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/packages.sh

install_packages $build_packages
cmake --preset release -DKPARSE_TESTS=OFF >/dev/null
cmake --build --preset release --target kparse_command
kparse=build/release/bin/kparse

[ ${#captures[@]} -gt 0 ] || captures=(samples/incidents/broker-stall.pcap.zst)
echo
echo "\$ kparse report ${captures[*]}"
$kparse report "${captures[@]}"
$kparse report --quiet --format html --output build/report.html "${captures[@]}"
echo
echo "The same with charts, for a browser: $PWD/build/report.html"
