#!/bin/bash
# SPDX-License-Identifier: MIT
# Packs the command that tools/demo.sh has built into FOLDER.tar.gz, for a Mac without Homebrew. Homebrew has Abseil,
# Protobuf and yaml-cpp only as shared libraries, so the command cannot be one file.
# usage, in the root of the repository: .github/bundle-macos.sh FOLDER
set -euo pipefail
folder=${1:?usage: .github/bundle-macos.sh FOLDER}
prefix=$(brew --prefix)

die() {
  echo ".github/bundle-macos.sh: $1" >&2
  exit 1
}

# The libraries of a file that are neither part of macOS nor in the bundle.
outside_libraries() {
  otool -L "$1" | awk 'NR > 1 && $1 !~ "^(/usr/lib|/System|@executable_path/lib)/" { print $1 }'
}

copy_licences() {
  local to=$folder/licences/$1
  mkdir -p "$to"
  find "$prefix/opt/$1/" -maxdepth 1 -type f \( -iname 'licen[cs]e*' -o -iname 'copying*' -o -iname 'notice*' \) \
    -exec install -m 644 {} "$to" \;
  [ -n "$(ls "$to")" ] || die "Homebrew's $1 has no licence file"
}

# bundle FILE: copies the libraries that it needs, and makes it load the copies.
bundle() {
  local libraries library name source formula
  libraries=$(outside_libraries "$1")
  for library in $libraries; do
    name=${library##*/}
    install_name_tool -change "$library" "@executable_path/lib/$name" "$1"
    [ ! -e "$folder/lib/$name" ] || continue
    [[ $library == /* ]] || library=$prefix/lib/$name  # It is relative to @rpath or @loader_path.
    source=$(realpath "$library")
    [[ $source == */Cellar/* ]] || die "$source is not from Homebrew, so its licence is unknown"
    formula=${source#*/Cellar/}
    copy_licences "${formula%%/*}"
    install -m 755 "$source" "$folder/lib/$name"
    install_name_tool -id "@executable_path/lib/$name" "$folder/lib/$name"
    bundle "$folder/lib/$name"
  done
  [ -z "$(outside_libraries "$1")" ] || die "$1 still needs a library from outside"
  codesign --force --sign - "$1"  # Apple silicon runs only signed code, and the changes broke the signature.
}

mkdir "$folder" "$folder/lib"
cp build/release/bin/kparse dissector/kparse.lua LICENSE "$folder"
bundle "$folder/kparse"
# These put code into the command by their headers or by static libraries.
for formula in abseil asio cli11 fast_float howard-hinnant-date llhttp lz4 rapidjson snappy tomlplusplus utf8cpp \
  utf8proc xxhash; do
  copy_licences $formula
done
# lz4's LICENSE only names the library's licence. The text is in its header.
sed '/\*\//q' "$prefix/opt/lz4/include/lz4.h" >"$folder/licences/lz4/library.txt"

otool -L "$folder/kparse"
python3 tests/project/first_run/sample_facts.py "$folder/kparse"
tar -czf "$folder.tar.gz" -C "$(dirname "$folder")" "$(basename "$folder")"
