#!/bin/bash
# SPDX-License-Identifier: MIT
# What clang warns of and clang-tidy finds (.clang-tidy says what is looked for), as errors, in files of the library, the
# command and the plugin.
# usage: tests/project/static.sh [FILE...]     without files: all, half an hour on two processors
# The last line is "N checked, N wrong"; status 1 if something was found.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2
. tools/packages.sh

install_packages $build_packages $plugin_packages $static_packages && install_toolchain || exit 2
work=build/static
cmake --preset release -B $work -DKPARSE_TESTS=OFF -DKPARSE_UNITY=OFF >/dev/null || exit 2  # each file has to stand alone
cmake --build $work --target libkparse/generated/schema_tables.cpp >$work/log || { cat $work/log; exit 2; }
cmake -DIN=libkparse/src/checks/lint/errors/error_severity.txt -DOUT=$work/libkparse/generated-lint/error_severity_table.inc \
  -P libkparse/src/checks/lint/errors/gen/error_severity.cmake || exit 2
sed -i 's/ -mstringop-strategy=[a-z]*//; s/ -fno-devirtualize-speculatively//; s/ --param=[^ ]*//g' $work/compile_commands.json  # gcc's alone

if [ $# -gt 0 ]; then
  files=("$@")
else
  mapfile -t files < <(sed -n 's/.*"file": "\(.*\)".*/\1/p' $work/compile_commands.json | grep -E "^$PWD/(libkparse|tools|dissector)/" | sort -u)
fi

check() {
  local log
  log=$(clang-tidy-22 --quiet --extra-arg=--gcc-install-dir="$(dirname "$(${CXX:-g++} -print-libgcc-file-name)")" -p build/static "$1" 2>&1) && return
  printf 'WRONG %s\n%s\n' "$1" "$(grep -vE '^[0-9]+ warnings? ' <<<"$log")"
}
export -f check
printf '%s\0' "${files[@]}" | xargs -0 -P "$(cmake -P tools/cmake/jobs.cmake)" -n 1 bash -c 'check "$0"' | tee $work/log
wrong=$(grep -c '^WRONG ' $work/log)
echo "${#files[@]} checked, $wrong wrong"
[ "$wrong" -eq 0 ]
