#!/bin/bash
# SPDX-License-Identifier: MIT
# Checks on Debian 12 what can be checked of other systems.
# usage: tests/project/portability.sh [fallbacks] [libc++] [mingw]
#   fallbacks  builds with the fallbacks for Linux's calls, without ISA-L and with shared libraries, and runs tests
#   libc++     compiles the libraries, the command and the plugin with clang 19 and libc++, without linking
#   mingw      compiles the public headers and the layers without dependencies for Windows, without linking
# Without an argument it runs all three.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tools/packages.sh
. tools/packages.sh

configure() {
  local build=$1
  shift
  cmake -S . -B "$build" -G Ninja -DCMAKE_BUILD_TYPE=None -DCMAKE_EXPORT_COMPILE_COMMANDS=ON "$@" >/dev/null
}

# compile BUILD PATTERN [COMPILER]: runs the build's commands for the objects that match, without generating code.
compile() {
  cmake --build "$1" -j "$jobs" --target kparse_generated_headers libkparse/generated-lint/error_severity_table.inc
  jq -j --arg pattern "$2" --arg compiler "${3-}" '.[] | select(.command | test(" -o [^ ]*(" + $pattern + ")"))
      | .command | if $compiler == "" then . else sub("^[^ ]+"; $compiler) end | . + " -fsyntax-only\u0000"' \
    "$1/compile_commands.json" >"$1/commands"
  [ -s "$1/commands" ]
  xargs -0 -n 1 -P "$jobs" sh -c <"$1/commands"
}

fallbacks() {
  configure build/fallbacks -DKPARSE_FALLBACKS=ON -DKPARSE_ISAL=OFF -DBUILD_SHARED_LIBS=ON -DKPARSE_PLUGIN=OFF \
    -DKPARSE_WERROR=ON "-DKPARSE_TEST_PARTS=cli;compress;base;craft;extract;package;proxy;samples"
  cmake --build build/fallbacks -j "$jobs"
  ctest --test-dir build/fallbacks -j "$jobs" --label-exclude slow --progress --output-on-failure
}

with_libcxx() {
  install_packages clang-19 libc++-19-dev libc++abi-19-dev
  # Debian 12's RapidJSON has an unused operator that assigns to a constant, which clang 19 refuses. Upstream removed it.
  local patched=$PWD/build/libc++/patched
  mkdir -p "$patched"
  cp -a /usr/include/rapidjson "$patched/"
  sed -i '/GenericStringRef& operator=.*length = rhs.length/d' "$patched/rapidjson/document.h"
  configure build/libc++ -DCMAKE_CXX_COMPILER=clang++-19 "-DCMAKE_CXX_FLAGS=-stdlib=libc++ -isystem '$patched'" \
    -DKPARSE_TESTS=OFF
  compile build/libc++ CMakeFiles
}

mingw() {
  install_packages g++-mingw-w64-x86-64-posix
  local compiler="x86_64-w64-mingw32-g++-posix -DKPARSE_NO_MEMMEM" build=build/mingw
  configure $build -DKPARSE_TOOLS=OFF -DKPARSE_TESTS=OFF -DKPARSE_PLUGIN=OFF -DKPARSE_ISAL=OFF
  compile $build "kparse_(wire|schema|decode|encode|frame|records|headers|dump|session|lint)[.]dir" "$compiler"
  # The second time as programs for Windows have them: after its macros.
  find libkparse/include tools/bindings/c/include -name '*.h' -printf '#include <%P>\n' | sort >$build/headers.cpp
  for first in cstddef windows.h; do
    $compiler -std=c++20 -Wall -Wextra -fsyntax-only -DNOMINMAX -DWIN32_LEAN_AND_MEAN -include $first -Ilibkparse/include \
      -Itools/bindings/c/include -I$build/libkparse/generated/include $build/headers.cpp
  done
}

[ $# -gt 0 ] || set -- fallbacks libc++ mingw
# shellcheck disable=SC2086  # a list of words
install_packages $build_packages $plugin_packages $quick_packages $test_packages
jobs=$(cmake -P tools/cmake/jobs.cmake)
for check; do
  case $check in
    fallbacks) fallbacks ;;
    libc++) with_libcxx ;;
    mingw) mingw ;;
    *) echo "usage: tests/project/portability.sh [fallbacks] [libc++] [mingw]" >&2; exit 2 ;;
  esac
  echo "$check: passed"
done
