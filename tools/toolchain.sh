# SPDX-License-Identifier: MIT
# shellcheck shell=bash
# Sourced by tools/packages.sh: the compiler, CMake and Python, which Debian has only in
# older versions.

required_gcc=16 required_cmake=4.4 required_python=3.15
toolchain=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/build/toolchain
[ ! -d "$toolchain/bin" ] || PATH=$toolchain/bin:$PATH

# is_at_least VERSION COMMAND...: whether the first number that the command prints is that version or a later one.
is_at_least() {
  local found
  found=$("${@:2}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p)
  [ -n "$found" ] && printf '%s\n' "$1" "$found" | sort --version-sort --check=silent
}

# If a tool is missing, puts all three from conda-forge into build/toolchain, and on the PATH.
# A compiler in CXX is left to CMake.
install_toolchain() {
  ! is_macos || return 0 # Homebrew's are new enough.
  local missing=() name environment=$toolchain/environment
  [ -n "${CXX:-}" ] || is_at_least $required_gcc c++ -dumpfullversion || missing+=(GCC)
  is_at_least $required_cmake cmake --version || missing+=(CMake)
  is_at_least $required_python python3 --version || missing+=(Python)
  [ ${#missing[@]} -gt 0 ] || return 0
  if ! command -v micromamba >/dev/null; then
    echo "kparse needs GCC $required_gcc, CMake $required_cmake and Python $required_python. Missing or too old: ${missing[*]}" >&2
    echo "Put them on the PATH, or install micromamba (https://mamba.readthedocs.io), and run this again." >&2
    return 1
  fi
  echo "Installing GCC, CMake and Python into $toolchain"
  rm -rf "$toolchain"
  # Unlike the package gxx, this one does not prefer the environment's headers and libraries to the system's.
  micromamba create --quiet --yes --prefix "$environment" --override-channels --channel conda-forge \
    "gxx_impl_linux-$(uname -m | sed s/x86_//)=$required_gcc" "cmake=$required_cmake" "python=$required_python" || return
  mkdir "$toolchain/bin"
  # The system's libstdc++ is too old for what this compiler builds.
  for name in cc c++ gcc g++; do
    printf '#!/bin/sh\nexec "%s" --sysroot=/ -static-libstdc++ "$@"\n' \
      "$environment/bin/$(uname -m)-conda-linux-gnu-$name" >"$toolchain/bin/$name"
    chmod +x "$toolchain/bin/$name"
  done
  ln -s "$environment"/bin/{cmake,cpack,ctest,python3} "$toolchain/bin"
  PATH=$toolchain/bin:$PATH
  hash -r
}
