#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds and tests kparse on Debian 12, and installs the packages that are missing.
# usage: tests/run.sh [--full]
#   The quick run: the optimised build, its tests without the label "slow", the linters on new files, the byte readers
#   under ASan and UBSan, and the checks on real captures where KPARSE_SHARED (default ../shared) has them.
#   --full adds the slow tests, Chromium, Java interop, the proxy with real brokers, a real schema registry, clang's
#   static analyzer, the tests under ASan and UBSan, fuzzing, ThreadSanitizer, the released C++ API and Wireshark
#   fields, and the plugin on real captures.
# The last line is "N passed, N failed, N skipped". Exit status: 0 if nothing failed, 1 otherwise, 2 for wrong usage.
set -uo pipefail

usage() { sed -n '3,/^set /s/^# //p' "${BASH_SOURCE[0]}"; }
full=false
for option; do
  case $option in
    --full) full=true ;;
    -h | --help) usage; exit 0 ;;
    *) echo "unknown option: $option" >&2; usage >&2; exit 2 ;;
  esac
done

cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 2
# shellcheck source=tools/packages.sh
. tools/packages.sh

shared=${KPARSE_SHARED:-../shared}
plugin=build/release/plugins/kparse.so
jobs=$(nproc)
passed=0 failed=0 skipped=0
export CTEST_PARALLEL_LEVEL=$jobs GTEST_COLOR=no PYTHONDONTWRITEBYTECODE=1

stage_name='' stage_start=0 stage_times=''
end_stage() {
  [ -z "$stage_name" ] || stage_times+=$(printf '\n%6d s  %s' $((SECONDS - stage_start)) "$stage_name")
}
stage() {
  end_stage
  stage_name=$1 stage_start=$SECONDS
  printf '\n== %s (at %d s)\n' "$1" $SECONDS
}

finish() {
  end_stage
  printf '\n== times%s\n%6d s  in all\n' "$stage_times" $SECONDS
  $full || echo "This was the quick run; --full adds the slow parts."
  printf '\n%d passed, %d failed, %d skipped\n' $passed $failed $skipped
  [ $failed -eq 0 ]
  exit
}

skip() {
  echo "skipped: $*"
  skipped=$((skipped + 1))
}

# require NAME COMMAND...: what follows depends on it, so a failure counts as one and ends the run.
require() {
  local name=$1
  shift
  "$@" && return
  echo "$name failed"
  failed=$((failed + 1))
  finish
}

# tally COMMAND...: counts as one test.
tally() { if "$@"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi; }

# shellcheck disable=SC2317  # called through require
quietly() { "$@" >/dev/null; }
# configure PRESET [CMAKE OPTION...]
configure() { require "configuring $1" quietly cmake --preset "$@" -DKPARSE_TESTS=ON -DKPARSE_WERROR=ON; }
# build PRESET [BUILD OPTION...]
build() { require "building $1" cmake --build --preset "$@" -j "$jobs"; }

# A number out of the first line of CTest's JUnit file.
count() { sed -n "s/^[[:space:]]*$1=\"\([0-9]*\)\"\$/\1/p" "build/$2/tests.xml" | head -n 1; }

# run_tests PRESET [CTEST OPTION...]
run_tests() {
  local preset=$1 total bad none
  shift
  rm -f "build/$preset/tests.xml"
  ctest --preset "$preset" --output-junit tests.xml --progress "$@" | grep -v '^$'
  total=$(count tests "$preset") bad=$(count failures "$preset") none=$(count skipped "$preset")
  if [ "${total:-0}" -eq 0 ]; then
    echo "ctest gave no result"
    failed=$((failed + 1))
    return
  fi
  passed=$((passed + total - bad - none)) failed=$((failed + bad)) skipped=$((skipped + none))
}

# add_result LOG: counts its last line, "N checked, N wrong[, N skipped]". Returns 1 if something failed.
add_result() {
  if [[ $(tail -n 1 "$1") =~ ^([0-9]+)\ checked,\ ([0-9]+)\ wrong(,\ ([0-9]+)\ skipped)? ]]; then
    passed=$((passed + BASH_REMATCH[1] - BASH_REMATCH[2])) failed=$((failed + BASH_REMATCH[2]))
    skipped=$((skipped + ${BASH_REMATCH[4]:-0}))
    [ "${BASH_REMATCH[2]}" -eq 0 ]
  else
    failed=$((failed + 1))
    return 1
  fi
}

# start NAME SCRIPT ARGUMENT...: a script that compares, on the side; at most as many as there are processors.
checks=()
start() {
  local name=$1 script=$2 log
  shift 2
  if [ ! -d "$shared" ] || [ ! -e "$script" ]; then
    skip "$shared isn't here: $name"
    return
  fi
  while [ "$(jobs -pr | wc -l)" -ge "$jobs" ]; do wait -n; done
  log=build/check-${#checks[@]}.log
  checks+=("$name")
  python3 "$script" build/release/bin/kparse "$@" >"$log" 2>&1 &
}
check() { start "$1" "$shared/check/$2" "${@:3}"; }
# The plugin in the tshark of this system.
wireshark() {
  if [ -e $plugin ]; then
    start "Wireshark: $1" "tests/dissector/$2" $plugin "${@:3}"
  else
    skip "no plugin was built: $1"
  fi
}

# Their results, in order.
finish_checks() {
  local i log
  wait
  for i in "${!checks[@]}"; do
    log=build/check-$i.log
    echo "${checks[$i]}: $(tail -n 1 "$log")"
    add_result "$log" || grep -v '^ok' "$log" | tail -n 40
  done
}

stage "packages"
packages="$build_packages $plugin_packages $test_packages $static_packages $style_packages $fuzz_packages"
if $full; then packages+=" $browser_packages"; fi
[ ! -d "$shared" ] || packages+=" $check_packages"
if $full && ! { command -v javac && command -v mvn; } >/dev/null; then packages+=" $interop_packages"; fi
if $full && ! command -v go >/dev/null; then packages+=" $go_packages"; fi
# shellcheck disable=SC2086  # a list of words
require "installing packages" install_packages $packages

stage "optimised build"
configure release
build release

stage "tests"
if $full; then run_tests release; else run_tests release --label-exclude slow; fi

stage "linters on new files"
style=(--build build/release)
if $full; then style+=(--analyzer); fi
python3 tests/project/style/check.py "${style[@]}" 2>&1 | tee build/style.log
add_result build/style.log

if $full; then
  stage "clang-tidy on the older byte readers"
  tally tests/project/static.sh libkparse/src/{wire,compress,records}/*.cpp
fi

# With clang, so that one build serves the sanitizers, the fuzzers and a second compiler's warnings.
# What reads bytes of strangers, not what prints: sanitizers more than double what a build takes.
stage "build with ASan and UBSan"
configure fuzz \
  -DKPARSE_TEST_PARTS="capture;compress;decode;dump;encode;frame;fuzz;headers;hostile;lint;pipeline;records;report;serde;session;tls"
if $full; then build fuzz --target all fuzz; else build fuzz --target byte_readers_test; fi

stage "tests with ASan and UBSan"
export ASAN_OPTIONS=detect_stack_use_after_return=1
if $full; then run_tests fuzz; else run_tests fuzz --tests-regex '^byte_readers$'; fi

if $full; then
  seconds=${KPARSE_FUZZ_SECONDS:-5}
  stage "fuzzing, $seconds s a target"
  tally env KPARSE_FUZZ_SEED="${KPARSE_FUZZ_SEED:-1}" KPARSE_FUZZ_BUILD=build/fuzz tests/robustness/fuzz/run.sh "$seconds"

  stage "build with ThreadSanitizer"
  configure tsan
  build tsan
  stage "tests with ThreadSanitizer"
  run_tests tsan
fi

stage "checks against $shared"
released=()
if $full && [ -d "$shared" ]; then
  rm -rf build/installed
  require "installing kparse" quietly cmake --install build/release --prefix "$PWD/build/installed" --component development
  released=(--prefix build/installed)
  if [ -e $plugin ]; then
    released+=(--tshark "$(printf '%q ' "$PWD/tests/dissector/tshark.py" "$PWD/$plugin")")
  else
    skip "no plugin was built: released Wireshark fields"
  fi
fi
check "what was written against a release" released.py "$shared/released" "${released[@]}"
check "real captures" truth.py "$shared/captures/real"
check "the report's numbers" report.py "$shared/captures/real"
check "Kafka's own vectors" golden.py "$shared/golden" --encode
check "payloads inside fields" payloads.py "$shared/golden"
check "TLS captures, closed" truth.py "$shared/captures/tls"
check "TLS captures, opened" truth.py "$shared/captures/tls" --tls
check "damaged captures" mangled.py "$shared/captures/mangled"
check "lint, cases from public bug reports" cases.py "$shared/captures/cases"
check "captures that begin on open connections" midstream.py "$shared/captures/real"
check "incidents" incidents.py "$shared/captures/incidents"
check "no incidents in healthy captures" incidents.py "$shared/captures/real"
check "production networks" expect.py "$shared/captures/field" --only area=capture
check "specifications" expect.py "$shared/captures/spec" --only area=capture
check "everyday input" ordinary.py "$shared/captures/ordinary"
check "input from bug reports" expect.py "$shared/captures/field" --only area=input
check "lint: faults from bug reports" expect.py "$shared/captures/field" --only area=lint
check "lint: as specified" expect.py "$shared/captures/spec" --only area=lint
check "input as specified" expect.py "$shared/captures/spec" --only area=input
check "values behind a schema registry" serde.py "$shared/captures/serde"
if [ -e $plugin ]; then
  check "Wireshark in the field" expect.py "$shared/captures/field" --only area=plugin \
    --tshark "$(printf '%q ' "$PWD/tests/dissector/tshark.py" "$PWD/$plugin")"
fi
if $full; then
  wireshark "real captures" compare.py "$shared/captures/real"
  wireshark "odd captures" compare.py "$shared"/captures/{cases,probe,ooo,mock,mock-head} --two-pass
  wireshark "damaged captures" compare.py "$shared/captures/mangled"
  wireshark "damaged captures, two passes" compare.py "$shared/captures/mangled" --two-pass
fi
wireshark "statistics" stats.py "$shared/captures/real/network"
finish_checks
finish
