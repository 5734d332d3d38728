#!/bin/bash
# SPDX-License-Identifier: MIT
# What tools/demo.sh does before the build. It shows the first records of a capture, or of a sample, with tshark and the
# Lua dissector. If it cannot, it says why; its status is 0 all the same. Run it in the root of the repository.
# usage: tools/demo-records.sh [CAPTURE]
set -u
capture=${1:-samples/captures/otel-traceparent.pcap} script=dissector/kparse.lua most_records=3 most_seconds=30

skip() {
  echo "No records are shown before the build, because $*"
  exit 0
}

command -v tshark >/dev/null || skip "tshark is not installed."
if [ -d "$capture" ]; then
  first=$(find -L "$capture" -type f -iname '*.*cap*' | sort | head -n 1)
  [ -n "$first" ] || skip "$capture has no file that is named like a capture."
  capture=$first
fi
[ -r "$capture" ] || skip "$capture cannot be read."

folder=$(mktemp -d) || skip "there is no temporary folder."
trap 'rm -rf "$folder"' EXIT
install -m 644 $script "$folder" && chmod 755 "$folder"
# Newer versions of Wireshark run no Lua file for root.
as_user=()
if [ "$(id -u)" -eq 0 ]; then as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups); fi
"${as_user[@]}" test -r "$folder/kparse.lua" 2>/dev/null || as_user=()

# The user's own settings could hide records. In the list of records, a row has 8 blanks before it, and its parts 12.
# shellcheck disable=SC2016  # an awk program
first_rows='
  /^    \[Records: / { in_list = 1; next }
  !/^        / { in_list = 0 }
  !in_list { next }
  /^        \[/ { is_record = /@/ && !/ · control / }
  is_record && /^        \[/ { if (++count > most) exit; sub(/ · .*|\]$/, ""); print "  " substr($0, 10) }
  is_record && /^            / { print substr($0, 9) }'
"${as_user[@]}" env HOME="$folder" XDG_CONFIG_HOME="$folder" LC_ALL=C.UTF-8 timeout $most_seconds \
  tshark -n -l -X "lua_script:$folder/kparse.lua" -Y kparse.list -O kparse -r - <"$capture" 2>"$folder/errors" |
  awk -v most=$most_records "$first_rows" >"$folder/records"
status=${PIPESTATUS[0]}

if [ ! -s "$folder/records" ]; then
  grep '^kparse: ' "$folder/errors"
  [ "$status" -ne 124 ] || skip "tshark found none in $capture within $most_seconds seconds."
  [ "$status" -ne 0 ] || skip "tshark found none in $capture. It may have none, or only encrypted or incomplete ones."
  ! grep -q '"kparse.list"' "$folder/errors" || skip "this tshark did not load $script: it needs version 4.0 and Lua."
  skip "tshark failed on $capture: $(grep -v '^Running as user' "$folder/errors" | head -n 3)"
fi

echo "The first records of $capture:"
cat "$folder/records"
grep '^kparse: ' "$folder/errors"
echo "This needs no build, only Wireshark and one Lua file. To see all records (not as root):"
printf '  wireshark -X lua_script:%s -Y kparse.list -r %q\n' $script "$capture"
printf '  tshark -X lua_script:%s -Y kparse.list -O kparse -r %q\n' $script "$capture"
