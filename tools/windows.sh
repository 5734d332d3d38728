#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the command as one static file for 64-bit Windows, build/windows/kparse.exe. Runs on Debian 12, with MinGW.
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

[[ $# -eq 0 || $* == --libraries ]] || { echo "usage: tools/windows.sh [--libraries]" >&2; exit 2; }
install_packages "${cross_packages[@]}" g++-mingw-w64-x86-64-posix
install_toolchain

work=$PWD/build/windows prefix=$PWD/build/windows-libraries mingw=x86_64-w64-mingw32
cc=$mingw-gcc-posix cxx=$mingw-g++-posix ar=$mingw-ar ranlib=$mingw-ranlib optimisation=-O2
# A key log has the secrets, so decryption needs no key exchange.
openssl_options=(mingw64 no-des no-dh no-ec no-sock) openssl_libraries=(libcrypto.a)
write_toolchain Windows x86_64 "set(CMAKE_RC_COMPILER $mingw-windres)" "set(CMAKE_EXE_LINKER_FLAGS_INIT -static)"
build_libraries "${command_sources[@]}"
[ $# -eq 0 ] || exit 0

cmake -S . -B "$work" -G Ninja --toolchain "$prefix/toolchain.cmake" -DCMAKE_BUILD_TYPE=Release \
  "-DCMAKE_CXX_FLAGS_RELEASE=-O2 -DNDEBUG" -DKPARSE_STATIC=ON -DKPARSE_TESTS=OFF -DKPARSE_PLUGIN=OFF -DMOLD=OFF >/dev/null
cmake --build "$work" -j "$(nproc)" --target kparse_command
$mingw-strip -o "$work/kparse.exe" "$work/bin/kparse.exe"
{
  printf '======== kparse\n\n'
  cat LICENSE
  printf '\n%s' "kparse.exe contains code of these Debian 12 packages, whose sources 'apt-get source' fetches." \
    "mingw-w64-common covers MinGW's runtime and winpthreads; gcc-mingw-w64-base covers libstdc++ and libgcc." "" ""
  tools/packaging/notices.sh --only "$prefix"/licences/* mingw-w64-common gcc-mingw-w64-base
} >"$work/licences.txt"
echo "Built $work/kparse.exe. Pass it on together with $work/licences.txt."
