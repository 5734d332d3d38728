#!/bin/bash
# SPDX-License-Identifier: MIT
# Compiles the platform folder for Windows, and links it with the helper of windows_test.py.
# usage: tests/platform/compile_for_windows.sh /PATH/OF/RESULT.exe
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tools/packaging/cross_compiler.sh
. tools/packaging/cross_compiler.sh
if ! install_cross_compiler win-64; then
  # This package surely exists, so any other cause fails the test.
  if micromamba search --override-channels --channel conda-forge zlib &>/dev/null; then exit 1; fi
  echo "skipped: the compiler for Windows needs micromamba and conda-forge"
  exit 77
fi
# utfcpp is only headers, so the host's copy serves.
printf '#include "%s"\n' libkparse/src/platform/{,process/}{,windows/}*.cpp libkparse/src/platform/*.h tests/platform/windows/helper.cpp |
  "$cross-g++" -std=c++23 -Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow -Werror -DWIN32_LEAN_AND_MEAN -DKPARSE_NO_MEMMEM \
    -Ilibkparse/src -Ilibkparse/include -idirafter /usr/include -x c++ - -static -lws2_32 -o "$1"
