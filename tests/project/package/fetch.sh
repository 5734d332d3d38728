#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds a project outside the checkout that gets the last commit of kparse through FetchContent, as a static and as a
# shared library. Only the library's own dependencies can be found.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
commit=$(git rev-parse HEAD 2>/dev/null) || { echo "skipped: this is not a git checkout"; exit 77; }
box=$(mktemp -d)
trap 'rm -rf "$box"' EXIT
cp tests/project/package/fetch/CMakeLists.txt tests/project/package/user.cpp samples/code/request_headers.cpp "$box"
jobs=$(cmake -P tools/cmake/jobs.cmake)
hidden=()
for package in absl CLI11 GTest OpenSSL RapidJSON Wireshark yaml-cpp; do
  hidden+=("-DCMAKE_DISABLE_FIND_PACKAGE_$package=ON")
done

for shared in OFF ON; do
  cmake -G Ninja -S "$box" -B "$box/build" "-DURL=file://$PWD" "-DTAG=$commit" -DBUILD_SHARED_LIBS=$shared \
    --no-warn-unused-cli "${hidden[@]}" >/dev/null
  # The manual's first program needs nothing above the group protocol.
  ninja -C "$box/build" -t inputs request_headers >"$box/inputs"
  grep -q kparse_records "$box/inputs"
  if grep -E 'kparse_(frame|session|model|diagnose|guarantees|lint|analysis)' "$box/inputs"; then exit 1; fi
  cmake --build "$box/build" -j "$jobs" >"$box/log" || { cat "$box/log"; exit 1; }
  "$box/build/request_headers" <samples/code/produce.bin | cmp - tests/project/samples/request_headers.txt
  for program in user protocol_first protocol_last; do
    printed=$("$box/build/$program")
    [ "$printed" = "ApiVersions errorCode" ]
  done
  if ldd "$box/build/user" | grep libkparse >/dev/null; then [ $shared = ON ]; else [ $shared = OFF ]; fi
  [ $shared = OFF ] || continue
  cmake --install "$box/build" --prefix "$box/prefix" >/dev/null
  [ "$(find "$box/prefix" -type f)" = "$box/prefix/bin/user" ]
done
echo "FetchContent works."
