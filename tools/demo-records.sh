#!/bin/bash
# SPDX-License-Identifier: MIT
# What tools/demo.sh does before the build. It shows the first records of the captures, or of a sample, with tshark and
# the Lua dissector. If it cannot, it says why; its status is 0 all the same. Run it in the root of the repository.
# usage: tools/demo-records.sh [CAPTURE...]
set -u
. tools/apparmor.sh
[ $# -gt 0 ] || set -- samples/captures/group-rebalance.pcap.gz
script=dissector/kparse.lua most_records=3 most_packets=1000 most_seconds=30

skip() {
  echo "No records are shown before the build, because $*"
  ! command -v tshark >/dev/null || explain_confined_tshark
  exit 0
}

command -v tshark >/dev/null || skip "tshark is not installed."
[ -r $script ] || skip "$script is missing."
captures=()
for path; do
  [ -d "$path" ] || { captures+=("$path"); continue; }
  while IFS= read -r -d '' file; do
    captures+=("$file")
  done < <(find -L "$path" -type f -iname '*.*cap*' -print0 | sort -zV)
done

folder=$(mktemp -d) || skip "there is no temporary folder."
trap 'rm -rf "$folder"' EXIT
install -m 644 $script "$folder" && chmod 755 "$folder"
# Newer versions of Wireshark run no Lua file for root.
as_user=()
if [ "$(id -u)" -eq 0 ]; then as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups); fi
${as_user[@]+"${as_user[@]}"} test -r "$folder/kparse.lua" 2>/dev/null || as_user=()
time_limit=(perl -e 'alarm shift; exec @ARGV')  # for macOS
if command -v timeout >/dev/null; then time_limit=(timeout --foreground -k 2); fi

# The user's own settings could hide records. In the list of records, a row has 8 blanks before it, and its parts 12.
# Those in brackets are derived.
# shellcheck disable=SC2016  # an awk program
first_rows='
  /^    \[Records: / { in_list = 1; next }
  !/^        / { in_list = 0 }
  !in_list { next }
  /^        [^ ]/ { is_record = /^ *Record .*@/ && !/ · control / }
  is_record && /^        [^ ]/ { if (++count > most) exit; sub(/ · .*/, ""); sub(/^ *Record [^ ]* /, "  "); print }
  is_record && /^            [^ []/ { print substr($0, 9) }'
list_records() {
  ${as_user[@]+"${as_user[@]}"} "${time_limit[@]}" $most_seconds \
    env HOME="$folder" XDG_CONFIG_HOME="$folder" LC_ALL=C.UTF-8 \
    tshark -n -l -X "lua_script:$folder/kparse.lua" -Y kparse.list -O kparse "$@" 2>"$folder/errors" |
    LC_ALL=C awk -v most=$most_records "$first_rows" >"$folder/records"
  status=${PIPESTATUS[0]}
}
why="no file is named like a capture."
for capture in ${captures[@]+"${captures[@]}"}; do
  why="$capture cannot be read."
  [ -r "$capture" ] || continue
  # A produced record's offset is in a later packet, so it takes two passes. They cover only the start of the capture,
  # and need a file that tshark's user may open. One pass finds the records in any other case.
  list_records -2 -c $most_packets -r /dev/stdin <"$capture"
  [ -s "$folder/records" ] || [ $SECONDS -ge $most_seconds ] || list_records -r - <"$capture"
  [ ! -s "$folder/records" ] || break
  [ $SECONDS -lt $most_seconds ] || skip "tshark found none within $most_seconds seconds."
  ! grep -q '"kparse.list"' "$folder/errors" || skip "this tshark did not load $script: it needs version 4.0 and Lua."
  errors=$(grep -v '^Running as user' "$folder/errors" | sed 's/The standard input/The file/' | head -n 3)
  why="tshark found none. It misses those that are encrypted, incomplete, tunnelled or on another protocol's port."
  [ "$status" -eq 0 ] || why="tshark failed on $capture."
  why+=${errors:+$'\n'$errors}$'\nThe kparse command reads more kinds of captures, and says what it could not see.'
done
[ -s "$folder/records" ] || skip "$why"

echo "The first records of $capture:"
cat "$folder/records"
grep '^kparse: ' "$folder/errors"
echo "This needs no build, only Wireshark and one Lua file. To see all records (not as root):"
printf '  wireshark -X lua_script:%s -Y kparse.list -r %q\n' $script "$capture"
printf '  tshark -2 -X lua_script:%s -Y kparse.list -O kparse -r %q\n' $script "$capture"
explain_confined_tshark || true
