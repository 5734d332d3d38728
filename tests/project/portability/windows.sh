#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds kparse.exe, compiles the public headers for Windows, and runs the tests under Wine.
# shellcheck source=tests/project/portability/common.sh
. tests/project/portability/common.sh

[ -x build/release/bin/kparse ] || fail "build/release/bin/kparse is missing: tools/demo.sh builds it"
install_packages wine wine64 python3
tools/windows.sh
install_cross_compiler win-64

# Programs for Windows include the headers after the macros of windows.h.
find libkparse/include tools/bindings/c/include -name '*.h' -printf '#include <%P>\n' | sort >build/windows/headers.cpp
for first in cstddef windows.h; do
  "$cross-g++" -std=c++20 -Wall -Wextra -fsyntax-only -DNOMINMAX -DWIN32_LEAN_AND_MEAN -include $first \
    -Ilibkparse/include -Itools/bindings/c/include -Ibuild/windows/libkparse/generated/include build/windows/headers.cpp
done

tests/platform/wine.sh build/release/bin/kparse build/windows/kparse.exe
