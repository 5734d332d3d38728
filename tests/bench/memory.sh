#!/bin/bash
# SPDX-License-Identifier: MIT
# tests/bench/memory.sh: the largest resident size of report and records, in MiB, also on a capture of 4 GB and on one of
# 100,000 connections that are open together. Takes 4.2 GB of disk while it runs.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
. tools/packages.sh
install_packages time
large=$work/large.pcap
trap 'rm -f "$large"' EXIT

# row NAME CAPTURE
row() {
  local command line
  line=$("$kparse" report --brief --format json "$2" |
    python3 -c 'import json, sys; print("{conversations:,} | {records:,}".format(**json.load(sys.stdin)["seen"]))')
  for command in "report --brief --threads 1" "report --brief --threads 2" "records --threads 1 --format ndjson"; do
    /usr/bin/time -f %M -o "$work/kib" "$kparse" $command "$2" >/dev/null
    line+=" | $(($(cat "$work/kib") / 1024))"
  done
  echo "| $1 | $(($(stat -c %s "$2") / 1000000)) | $line |"
}

echo '| capture | MB | connections | records | `report --brief` | two threads | `records` |'
echo '|---|---|---|---|---|---|---|'
row none "$work/captures/none.pcap"
"$kit/multiply.py" "$work/captures/none.pcap" "$large" 10
row "none, ten times" "$large"
row many "$work/captures/many.pcap"
# Its first 90 packets have the handshakes of five connections, and the first records.
"$kit/multiply.py" "$work/captures/chatty.pcap" "$large" 20000 --interleave 90
row "chatty's beginning, side by side" "$large"
