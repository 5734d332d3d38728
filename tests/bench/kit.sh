# SPDX-License-Identifier: MIT
# Sourced by compare.sh and memory.sh: the anchors and the captures of ../shared/bench, made once (as root), in build/bench.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
kit=${KPARSE_SHARED:-../shared}/bench work=build/bench kparse=build/release/bin/kparse
[ -d "$kit" ] || { echo "skipped: $kit isn't here"; exit 77; }
[ -x "$kparse" ] || { echo "$kparse isn't here: tools/demo.sh builds it" >&2; exit 2; }
[ -x "$work/bin/readloop" ] || "$kit/setup.sh" "$work/bin"
[ -s "$work/captures/many.pcap" ] || "$kit/captures.sh" "$work/bin" "$work/captures" 4
