#!/bin/bash
# SPDX-License-Identifier: MIT
# What tools/demo.sh does after the build. It prints the whole report on the captures, or one screen about the sample,
# and writes report.txt and report.html to FOLDER. Run it in the root of the repository.
# usage: tools/demo-report.sh KPARSE FOLDER [CAPTURE...]
set -euo pipefail
kparse=${1:?usage: tools/demo-report.sh KPARSE FOLDER [CAPTURE...]} folder=${2:?}
shift 2
[[ $folder == /* ]] || folder=$PWD/$folder
sample=samples/incidents/broker-stall.pcap.zst

echo "\$ $kparse report ${*:-$sample}"
if [ $# -eq 0 ]; then
  "$kparse" report --quiet --output "$folder/report.txt" $sample
else
  "$kparse" report "$@" | tee "$folder/report.txt"
fi
"$kparse" report --quiet --format html --output "$folder/report.html" "${@:-$sample}"

if [ $# -eq 0 ]; then
  # The first failure: its heading, and the indented lines below it.
  awk 'found && !/^    / { exit } /^! / { found = 1 } found' "$folder/report.txt"
  selection=(--api Produce --header traceparent --count 3) layout='%t-%p@%o %k %h\n'
  printf '\n$ %s records %s \\\n    -f %s %s\n' "$kparse" "${selection[*]}" "'$layout'" $sample
  "$kparse" records --quiet --no-pager "${selection[@]}" -f "$layout" $sample
fi

echo
echo "The whole report:      $folder/report.txt"
echo "The same with charts:  $folder/report.html"
if [ "$(uname -s)" = Darwin ]; then
  echo "Headers in Wireshark:  docs/wireshark-lua.md"
else
  echo "Headers in Wireshark:  tools/install-plugin.sh --profile"
fi
