#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the command for arm64, runs it under qemu-user, and compares what it says of the samples (or of the captures that
# are named) with what build/release/bin/kparse says. Debian's arm64 libraries are unpacked in build/arm64, not installed.
# The last line is "N checked, N wrong"; status 1 if something differs.
set -euo pipefail
captures=()
for capture; do captures+=("$(realpath "$capture")"); done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/packages.sh
[ ${#captures[@]} -gt 0 ] || captures=(samples/captures/*.pcap*)
[ -x build/release/bin/kparse ] || { echo "build/release/bin/kparse isn't here: tools/demo.sh builds it" >&2; exit 2; }

install_packages $build_packages g++-aarch64-linux-gnu qemu-user
work=$PWD/build/arm64
root=$work/root
if [ ! -d "$root" ]; then
  mkdir -p "$work"/apt/{lists,archives}/partial
  touch "$work/apt/status"
  apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State="$work/apt"
    -o Dir::State::status="$work/apt/status" -o Dir::Cache="$work/apt")
  "${apt[@]}" update
  "${apt[@]}" install --download-only --no-install-recommends $(printf '%s\n' $build_packages | grep -e '-dev$')
  for package in "$work"/apt/archives/*.deb; do dpkg-deb -x "$package" "$root.new"; done
  find "$root.new" -type l -lname '/*' | while read -r link; do ln -sfn "$root$(readlink "$link")" "$link"; done
  mv "$root.new" "$root"
fi

export QEMU_LD_PREFIX=$root PKG_CONFIG_SYSROOT_DIR=$root
export PKG_CONFIG_LIBDIR=$root/usr/lib/aarch64-linux-gnu/pkgconfig:$root/usr/share/pkgconfig
cmake --preset debug -B "$work" -DKPARSE_TESTS=OFF -DKPARSE_PLUGIN=OFF -DMOLD=OFF -DCMAKE_SYSTEM_NAME=Linux \
  -DCMAKE_SYSTEM_PROCESSOR=aarch64 -DCMAKE_CXX_COMPILER=aarch64-linux-gnu-g++ -DCMAKE_SYSROOT="$root" \
  -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER -DCMAKE_CROSSCOMPILING_EMULATOR=qemu-aarch64 >/dev/null
cmake --build "$work" -j "$(nproc)" --target kparse_command

checked=0 wrong=0
for capture in "${captures[@]}"; do
  for command in "report --lint --details --format json" "dump --format ndjson" "records --recognise --format ndjson"; do
    checked=$((checked + 1))
    build/release/bin/kparse $command --quiet "$capture" >"$work/expected" &&
      qemu-aarch64 "$work/bin/kparse" $command --quiet "$capture" | cmp -s - "$work/expected" && continue
    echo "WRONG kparse $command $capture"
    wrong=$((wrong + 1))
  done
done
echo "$checked checked, $wrong wrong"
[ $wrong -eq 0 ]
