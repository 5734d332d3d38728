#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds and tests kparse on Debian 12 or 13, and installs the packages that are missing.
# On macOS it takes them from Homebrew, leaves out the native plugin, and skips all parts but quick.
# usage: tests/run.sh [--full | PART...]
#   quick       the default: the unit tests, the command's conformance tests on the repository's data, and a few tests of the
#               command, the library and both dissectors. It reuses the build of tools/demo.sh
#   extended    what CI runs after that: more short tests, credentials, instruction budgets, Python, the optional data,
#               the linters and the type checker, and the byte readers under ASan and UBSan
#   slow        the other tests that take ten seconds or more, among them Chromium, Java interop, real
#               brokers and a registry, the released C++ programs, and the plugin on real captures
#   analyzer    clang's static analyzer
#   sanitizers  the tests under ASan and UBSan, and fuzzing
#   threads     ThreadSanitizer
#   platforms   the builds for Windows (run under Wine), macOS (only linked) and Arm (run under qemu), the wheel, and the
#               portable fallbacks
#   --full      all seven
# KPARSE_SHARED (default ../shared) may name a folder with more test data, for all parts but quick.
# KPARSE_JOBS sets how many jobs run at once (default: one for each processor, if the memory allows).
# It prints the tests that fail or are skipped. build/results has every test's name, result and time.
# The last line is "N passed, N failed, N skipped". Exit status: 0 if nothing failed, 1 otherwise, 2 for wrong usage.
set -uo pipefail

usage() { sed -n '3,/^set /s/^# //p' "${BASH_SOURCE[0]}"; }
all_parts=(quick extended slow analyzer sanitizers threads platforms)
parts=()
for option; do
  case $option in
    --full) parts=("${all_parts[@]}") ;;
    quick | extended | slow | analyzer | sanitizers | threads | platforms) parts+=("$option") ;;
    -h | --help) usage; exit 0 ;;
    *) echo "unknown option or part: $option" >&2; usage >&2; exit 2 ;;
  esac
done
[ ${#parts[@]} -gt 0 ] || parts=(quick)
selected=" ${parts[*]} "
wants() { [[ " ${parts[*]} " == *" $1 "* ]]; }

cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 2
# shellcheck source=tools/packages.sh
. tools/packages.sh

passed=0 failed=0 skipped=0
KPARSE_SHARED=${KPARSE_SHARED:-../shared}
[[ $KPARSE_SHARED == /* ]] || KPARSE_SHARED=$PWD/$KPARSE_SHARED # the tests run in other folders
export KPARSE_SHARED GTEST_COLOR=no PYTHONDONTWRITEBYTECODE=1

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
  local part others=''
  for part in "${all_parts[@]}"; do [[ $selected == *" $part "* ]] || others+=" $part"; done
  [ -z "$others" ] || echo "Parts that were not selected:$others"
  printf '\n%d passed, %d failed, %d skipped\n' $passed $failed $skipped
  [ $failed -eq 0 ]
  exit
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

# tally COMMAND...: counts as one test, which skips itself with status 77.
tally() {
  "$@"
  case $? in
    0) passed=$((passed + 1)) ;;
    77) skipped=$((skipped + 1)) ;;
    *) echo "failed: $*"; failed=$((failed + 1)) ;;
  esac
}

# configure PRESET [CMAKE OPTION...]
configure() { require "configuring $1" configure_preset "$@" -DKPARSE_TESTS=ON; }
# build PRESET [BUILD OPTION...]
build() { require "building $1" cmake --build --preset "$@"; }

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

# run_tests NAME PRESET [CTEST OPTION...]
run_tests() {
  local name=build/results/$1 preset=$2
  shift 2
  mkdir -p build/results
  python3 tests/run_tests.py "$name.tsv" --preset "$preset" "$@" | tee "$name.log"
  add_result "$name.log"
}

if [ -f tests/conformance/kit ]; then
  echo "The tests need symbolic links, but this checkout has plain files in their place, such as tests/conformance/kit."
  echo "Clone it again with: git clone -c core.symlinks=true"
  failed=1
  finish
fi

if is_macos; then
  for part in "${parts[@]}"; do
    [ "$part" != quick ] || continue
    echo "skipped: the part $part, because it needs Linux and Debian's tools"
    skipped=$((skipped + 1))
  done
  wants quick || finish
  parts=(quick)
fi

stage "packages"
packages="$build_packages $plugin_packages $quick_packages"
if wants extended || wants slow || wants analyzer || wants sanitizers || wants threads; then
  packages+=" $test_packages $static_packages $style_packages $fuzz_packages"
fi
if wants slow; then packages+=" $browser_packages"; fi
# shellcheck disable=SC2086  # a list of words
require "installing packages" install_packages $packages
require "installing the toolchain" install_toolchain
KPARSE_JOBS=$(cmake -P tools/cmake/jobs.cmake) || exit 2
export KPARSE_JOBS CTEST_PARALLEL_LEVEL=$KPARSE_JOBS

if wants quick || wants extended || wants slow || wants analyzer; then
  stage "optimised build"
  configure release
  if [ "${parts[*]}" = quick ]; then build release --target quick_tests; else build release; fi
fi

if wants quick; then
  stage "quick tests"
  KPARSE_SHARED=$PWD/tests/data run_tests quick release --label-exclude 'slow|extended'
fi

if wants extended; then
  if [ -d "$KPARSE_SHARED" ]; then
    stage "extended tests, and the quick tests on the optional data"
    run_tests extended release --label-exclude 'slow|self_contained'
  else
    stage "extended tests"
    echo "skipped: the optional data, because $KPARSE_SHARED does not exist"
    skipped=$((skipped + 1))
    run_tests extended release --label-regex extended
  fi
fi

if wants slow; then
  stage "slow tests"
  run_tests slow release --label-regex slow
fi

if wants extended || wants analyzer; then
  stage "linters on new files"
  style=(--build build/release)
  if wants analyzer; then style+=(--analyzer); fi
  python3 tests/project/style/check.py "${style[@]}" 2>&1 | tee build/style.log
  add_result build/style.log
fi

if wants analyzer; then
  stage "clang-tidy on the older byte readers"
  tally tests/project/static.sh libkparse/src/{base/wire,protocol/compress,protocol/records}/*.cpp
fi

# With clang, so that one build serves the sanitizers, the fuzzers and a second compiler's warnings.
# What reads bytes of strangers, not what prints: sanitizers more than double what a build takes.
if wants extended || wants sanitizers; then
  stage "build with ASan and UBSan"
  configure fuzz \
    -DKPARSE_TEST_PARTS="capture;compress;decode;dump;encode;frame;fuzz;headers;guarantees;hostile;lint;pipeline;records;report;serde;session;tls"
  if wants sanitizers; then build fuzz --target all fuzz; else build fuzz --target byte_readers_test; fi

  stage "tests with ASan and UBSan"
  export ASAN_OPTIONS=detect_stack_use_after_return=1
  if wants sanitizers; then run_tests sanitizers fuzz; else run_tests byte_readers fuzz --tests-regex '^byte_readers$'; fi
fi

if wants sanitizers; then
  seconds=${KPARSE_FUZZ_SECONDS:-5}
  stage "fuzzing, $seconds s a target"
  tally env KPARSE_FUZZ_SEED="${KPARSE_FUZZ_SEED:-1}" KPARSE_FUZZ_BUILD=build/fuzz tests/robustness/fuzz/run.sh "$seconds"
fi

if wants threads; then
  stage "build with ThreadSanitizer"
  configure tsan
  build tsan
  stage "tests with ThreadSanitizer"
  run_tests threads tsan
fi

if wants platforms; then
  stage "the command, to compare the other builds with"
  configure release
  build release --target kparse_command
  for name in windows example macos arm wheel fallbacks; do
    stage "platforms: $name"
    tally tests/project/portability.sh $name
  done
fi
finish
