#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds kparse from nothing on another system, as docs/installing.md says, and compares its output on the samples
# with that of this system's build.
# usage: tests/project/systems.sh debian13|conda [--resume]
#   debian13  runs tools/demo.sh, tests/run.sh and tools/install-plugin.sh in a new chroot. Needs root and micromamba
#   conda     builds and installs in a new environment from tools/environment.yml, links a program to the installed
#             library, and runs the tests of record values. Needs micromamba
#   --resume  keeps the chroot or environment of the last run, and its build
# KPARSE_COMMAND: the command to compare with (default: build/release/bin/kparse).
# KPARSE_OTHER: the folder for the chroot and the environment (default: kparse/ in the user's cache folder).
# The last line is "N checked, N wrong". Exit status: 0 if nothing differs, 2 for wrong usage.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tools/packages.sh
. tools/packages.sh

die() {
  echo "$1" >&2
  exit 2
}

system=${1:-} resume=${2:-}
[[ $system =~ ^(debian13|conda)$ && $resume =~ ^(--resume)?$ && $# -le 2 ]] ||
  die "usage: tests/project/systems.sh debian13|conda [--resume]"
kparse=$(realpath -m "${KPARSE_COMMAND:-build/release/bin/kparse}")
[ -x "$kparse" ] || die "$kparse is not built: run tools/demo.sh first"
command -v micromamba >/dev/null || die "micromamba is not installed"
root=$(realpath -m "${KPARSE_OTHER:-${XDG_CACHE_HOME:-$HOME/.cache}/kparse}/system-$system")
[ -n "$resume" ] || rm -rf --one-file-system "$root"
mkdir -p "$(dirname "$root")"

# Only changed files get a new time, so that a resumed build is short.
copy_source() {
  mkdir -p "$root/source"
  find "$root/source" -path "$root/source/build" -prune -o ! -type d -printf '%P\0' | sort -z |
    comm -z -23 - <(git ls-files -z | sort -z) | (cd "$root/source" && xargs -0 -r rm)
  git ls-files -z | while IFS= read -r -d '' file; do
    cmp -s "$file" "$root/source/$file" || cp -d --parents "$file" "$root/source"
  done
}

step() {
  local start=$SECONDS
  echo "== $1"
  inside "$1"
  echo "== $1: $((SECONDS - start)) s"
}

debian13() {
  [ "$(id -u)" -eq 0 ] || die "a chroot needs root"
  install_packages mmdebstrap
  if [ ! -e "$root/etc/debian_version" ]; then
    mmdebstrap --quiet --variant=minbase --include=ca-certificates --aptopt='Acquire::Languages "none"' trixie "$root"
  fi
  copy_source
  install -D "$(command -v micromamba)" "$root/usr/bin/micromamba"
  cp /etc/resolv.conf "$root/etc"
  # The mounts end with their namespace.
  # shellcheck disable=SC2016  # The inner shell expands them.
  inside() {
    unshare --mount --mount-proc="$root/proc" sh -ec 'mount --rbind /dev "$0/dev"; exec chroot "$0" "$@"' "$root" \
      env -i HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 ${http_proxy:+"http_proxy=$http_proxy"} \
      bash -ec "cd /source; $1"
  }
  step tools/demo.sh
  step tests/run.sh
  step "tools/install-plugin.sh --profile"
  step "tshark -C Kafka -r samples/captures/otel-traceparent.pcap -T fields -e kafka.header_key | grep -c traceparent"
  other=build/release/bin/kparse
}

conda() {
  # GoogleTest is all that the tests add.
  [ -x "$root/environment/bin/c++" ] ||
    micromamba create --quiet --yes --prefix "$root/environment" --file tools/environment.yml gtest
  copy_source
  inside() { micromamba run --prefix "$root/environment" --cwd "$root/source" bash -ec "$1"; }
  step "cmake --preset conda"
  step "cmake --build --preset conda"
  step "cmake --install build/conda >/dev/null"
  # shellcheck disable=SC2016  # The inner shell expands it.
  step 'c++ -std=c++20 samples/code/decode_values.cpp $(pkg-config --cflags --libs --static kparse-analysis kparse-serde) -o build/sample'
  step "build/sample samples/values/orders.pcapng >/dev/null"
  step "cmake --preset conda -DKPARSE_TESTS=ON -DKPARSE_TEST_PARTS=serde >/dev/null"
  step "cmake --build --preset conda --target serde_test && build/conda/tests/serde_test --gtest_brief=1"
  other=kparse
  # The environment must bring everything but the C library.
  if ldd "$root/environment/bin/kparse" | grep -vE "$root/environment|linux-vdso|ld-linux|lib(c|m|dl|rt|pthread)\.so"; then
    echo "These libraries are not the environment's."
    exit 1
  fi
}

checked=0 wrong=0
compare() {
  checked=$((checked + 1))
  local ours theirs
  ours=$("$kparse" "$@" 2>&1 || echo "status $?")
  theirs=$(inside "$other $* 2>&1 || echo status \$?")
  [[ $ours != "$theirs" || $ours == *$'\n'"status "[0-9]* ]] || return 0
  wrong=$((wrong + 1))
  echo "WRONG kparse $*"
  diff <(echo "$ours") <(echo "$theirs") | head -n 10 || true
}

$system
step "$other --version"
while IFS= read -r capture; do
  compare report --details "$capture"
  compare report --format json "$capture"
done < <(git ls-files 'samples/*.pcap*')
compare records --format ndjson --schemas samples/values/schemas samples/values/orders.pcapng
echo "$checked checked, $wrong wrong"
[ $wrong -eq 0 ]
