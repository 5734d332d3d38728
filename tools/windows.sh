#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the command as one static file for 64-bit Windows, build/windows/kparse.exe. Runs on Debian 12, and needs micromamba.
# usage: tools/windows.sh [--libraries]
# With --libraries it builds only the libraries that kparse needs. Your own program can then be configured with
# `cmake --toolchain "$PWD/build/windows-libraries/toolchain.cmake"`.
# The library takes file names in UTF-8. The dependencies are built from Debian's source packages only on the first run.
# To get their security updates, delete build/windows-libraries and build again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tools/packages.sh
. tools/packages.sh
# shellcheck source=tools/packaging/cross_libraries.sh
. tools/packaging/cross_libraries.sh
# shellcheck source=tools/packaging/cross_compiler.sh
. tools/packaging/cross_compiler.sh

[[ $# -eq 0 || $* == --libraries ]] || { echo "usage: tools/windows.sh [--libraries]" >&2; exit 2; }
install_packages "${cross_packages[@]}"
install_toolchain
install_cross_compiler win-64

work=$PWD/build/windows prefix=$PWD/build/windows-libraries
cc=$cross-gcc cxx=$cross-g++ ar=$cross-ar ranlib=$cross-ranlib optimisation=-O2
# A key log has the secrets, so decryption needs no key exchange.
openssl_options=(mingw64 no-des no-dh no-ec no-sock) openssl_libraries=(libcrypto.a)
write_toolchain Windows x86_64 "set(CMAKE_RC_COMPILER \"$cross-windres\")" "set(CMAKE_EXE_LINKER_FLAGS_INIT -static)"
build_libraries "${command_sources[@]}"
[ $# -eq 0 ] || exit 0

cmake -S . -B "$work" -G Ninja --toolchain "$prefix/toolchain.cmake" -DCMAKE_BUILD_TYPE=Release \
  -DKPARSE_STATIC=ON -DKPARSE_TESTS=OFF -DKPARSE_PLUGIN=OFF -DMOLD=OFF >/dev/null
cmake --build "$work" -j "$(nproc)" --target kparse_command
"$cross-strip" -o "$work/kparse.exe" "$work/bin/kparse.exe"
{
  printf '======== kparse\n\n'
  cat LICENSE
  printf '\n%s' "kparse.exe contains code of these Debian 12 packages, whose sources 'apt-get source' fetches." \
    "It also contains MinGW's runtime, and libstdc++ and libgcc under the GCC Runtime Library Exception." "" ""
  tools/packaging/notices.sh --only "$prefix"/licences/* "$cross_compilers"/win-64/licences/*
} >"$work/licences.txt"
echo "Built $work/kparse.exe. Pass it on together with $work/licences.txt."
