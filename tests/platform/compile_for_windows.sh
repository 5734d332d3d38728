#!/bin/bash
# SPDX-License-Identifier: MIT
# Compiles the platform folder for Windows, and links it with the helper of windows_test.py.
# usage: tests/platform/compile_for_windows.sh /PATH/OF/RESULT.exe
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tools/packaging/cross_compiler.sh
. tools/packaging/cross_compiler.sh
install_cross_compiler win-64 || { echo "skipped: the compiler for Windows could not be installed"; exit 77; }
# utfcpp is only headers, so the host's copy serves.
printf '#include "%s"\n' libkparse/src/platform/{,process/}{,windows/}*.cpp libkparse/src/platform/*.h tests/platform/windows/helper.cpp |
  "$cross-g++" -std=c++23 -Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow -Werror -DWIN32_LEAN_AND_MEAN -DKPARSE_NO_MEMMEM \
    -Ilibkparse/src -Ilibkparse/include -idirafter /usr/include -x c++ - -static -lws2_32 -o "$1"
