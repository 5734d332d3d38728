#!/bin/bash
# SPDX-License-Identifier: MIT
# tests/bench/compare.sh [--tshark] [--runs N] [CAPTURE-KIND...]: kparse beside libpcap's bare loop, a hand-written walk and
# tshark, twice; writes the ratios to build/bench/table.md. Status 1 where a count or an output is wrong, never for a time.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"

tests/agreement/long_way.py "$kparse" "$work"/captures/*.pcap
for run in 1 2; do
  "$kit/compare.py" --kparse "$kparse" --bin "$work/bin" --captures "$work/captures" --runs 21 --json "$work/run-$run.json" "$@"
done
echo
tests/bench/table.py "$work"/run-{1,2}.json | tee "$work/table.md"
