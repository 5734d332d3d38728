#!/bin/bash
# SPDX-License-Identifier: MIT
# Prints the copyright files of installed Debian packages, with the common licences that they refer to.
# The libraries whose headers or archives put code into every build of kparse come first, unless --only is given.
# usage: tools/packaging/notices.sh [--only] [PACKAGE|FILE...]
# FILE is the absolute path of a notice that has its own heading.
# KPARSE_DEBS and KPARSE_ROOT: for a cross build, the folders with the downloaded packages and with their contents.
set -euo pipefail

version_of() {
  if [ -n "${KPARSE_DEBS:-}" ]; then
    dpkg-deb --field "$KPARSE_DEBS/$1"_*.deb Version
  else
    dpkg-query -W -f='${Version}' "$1"
  fi
}

if [ "${1-}" = --only ]; then
  shift
else
  set -- libabsl-dev libasio-dev libcli11-dev libfast-float-dev libhowardhinnant-date-dev \
    libtomlplusplus-dev libutf8proc-dev libutfcpp-dev libxxhash-dev rapidjson-dev "$@"
fi
files=()
for package; do
  if [[ $package == /* ]]; then
    files+=("$package")
  else
    files+=("${KPARSE_ROOT:-}/usr/share/doc/${package%:*}/copyright")
    version=$(version_of "$package")
    printf '======== %s %s\n\n' "$package" "$version"
  fi
  cat "${files[-1]}"
  echo
done
for licence in /usr/share/common-licenses/*; do
  if grep -qwF "$licence" "${files[@]}"; then
    printf '======== %s\n\n' "$licence"
    cat "$licence"
  fi
done
