#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs the tests of checksums and records for arm64 without ISA-L, under qemu.
# shellcheck source=tests/project/portability/common.sh
. tests/project/portability/common.sh
# shellcheck source=tools/packaging/cross_libraries.sh
. tools/packaging/cross_libraries.sh

install_packages "${cross_packages[@]}" clang-22 qemu-user
install_cross_compiler linux-aarch64
work=$PWD/build/arm prefix=$PWD/build/arm-libraries
mkdir -p "$work"

# qemu logs the code that it translates, which is the code that runs. It may have been built without a disassembler,
# so the log is searched for the addresses of the instructions.
executed_crc_instructions() {
  qemu-aarch64 -singlestep -d in_asm -D "$work/executed" "$work/crc" "$@" || return
  "$cross-objdump" -d "$work/crc" | awk '$3 ~ /^crc32/ { print $1, $3 }' | while read -r address name; do
    if grep -q "^0x0*$address" "$work/executed"; then echo "$name"; fi
  done | sort -u | xargs
}
with_gcc() { "$cross-g++" "$@"; }
with_clang() {
  clang++-22 --target=aarch64-conda-linux-gnu --sysroot="$(with_gcc -print-sysroot)" --ld-path="$cross-ld" \
    --gcc-install-dir="$(dirname "$(with_gcc -print-libgcc-file-name)")" "$@"
}
for compiler in gcc clang; do
  with_$compiler -std=c++23 -O2 -Wall -Wextra -Werror -static -Ilibkparse/{include,src} tests/project/portability/arm/crc.cpp \
    libkparse/src/base/wire/{crc,cpu}.cpp -o "$work/crc"
  used=$(executed_crc_instructions) || fail "$compiler: checksums"
  [ "$used" = "crc32b crc32cb crc32cx crc32x" ] || fail "$compiler: it executed only '$used'"
  echo "$compiler: executed $used"
  used=$(executed_crc_instructions baseline) || fail "$compiler: checksums after use_baseline_cpu()"
  [ -z "$used" ] || fail "$compiler: it executed $used after use_baseline_cpu()"
done

cc=$cross-gcc cxx=$cross-g++ ar=$cross-ar ranlib=$cross-ranlib optimisation=-O0
write_toolchain Linux aarch64 "set(CMAKE_EXE_LINKER_FLAGS_INIT -static)"
build_libraries "${protocol_sources[@]}" rapidjson googletest
cmake -S tests/project/portability/arm -B "$work" -G Ninja --toolchain "$prefix/toolchain.cmake" >/dev/null
cmake --build "$work" -j "$(nproc)"
qemu-aarch64 "$work/compress_test" --gtest_brief=1 --gtest_filter='Crc.*:Varint.*'  # The codecs' own tests take minutes.
qemu-aarch64 "$work/records_test" --gtest_brief=1
