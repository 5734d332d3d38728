#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the first example of docs/library/README.md as it says, from a clone of HEAD with Git's settings for Windows.
# shellcheck source=tests/project/portability/common.sh
. tests/project/portability/common.sh

[ -e .git ] || skip "this is not a git checkout"
install_packages git wine wine64 zlib1g-dev libsnappy-dev liblz4-dev libzstd-dev libfast-float-dev libutfcpp-dev \
  libxxhash-dev python3-{snappy,lz4,zstandard}
tools/windows.sh --libraries
work=$PWD/build/example
rm -rf "$work"
mkdir -p "$work/frames"

# shellcheck disable=SC2016  # Markdown's backquotes
awk '/^```$/ && inside { exit } inside; /^```cpp$/ { inside = 1 }' docs/library/README.md >"$work/example.cpp"
cat >"$work/CMakeLists.txt" <<END
cmake_minimum_required(VERSION 4.4)
project(example CXX)
include(FetchContent)
FetchContent_Declare(kparse GIT_REPOSITORY "$PWD" GIT_TAG $(git rev-parse HEAD)
  GIT_CONFIG core.autocrlf=true core.symlinks=false)
FetchContent_MakeAvailable(kparse)
add_executable(example example.cpp)
target_link_libraries(example PRIVATE kparse::protocol)
END
cmake -S "$work" -B "$work/linux" -G Ninja >/dev/null
cmake -S "$work" -B "$work/windows" -G Ninja --toolchain "$PWD/build/windows-libraries/toolchain.cmake" >/dev/null
for system in linux windows; do
  [ -z "$(find "$work/$system/_deps/kparse-src" -type l)" ] || fail "the clone has symbolic links"
  cmake --build "$work/$system" -j "$(nproc)"
done

# shellcheck source=tests/platform/start_wine.sh
. tests/platform/start_wine.sh
start_wine
PYTHONPATH=tests /usr/bin/python3 -B tests/project/portability/example_frames.py "$work/frames"  # Debian's has the codecs
for frame in "$work"/frames/*.bin; do
  expected=${frame%.bin}.txt
  "$work/linux/example" "$frame" | cmp - "$expected" || fail "$frame on Linux"
  wine "$work/windows/example.exe" "$frame" | LC_ALL=C sed 's/\r$//' | cmp - "$expected" || fail "$frame under Wine"
  echo "${frame##*/}: the expected headers on both systems"
done
