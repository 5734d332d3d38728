#!/bin/bash
# SPDX-License-Identifier: MIT
# Prints the copyright files of installed Debian packages, with the common licences that they refer to.
# usage: tools/notices.sh PACKAGE...
set -euo pipefail

files=()
for package; do
  files+=("/usr/share/doc/$package/copyright")
  printf '======== %s %s\n\n' "$package" "$(dpkg-query -W -f='${Version}' "$package")"
  cat "${files[-1]}"
  echo
done
for licence in /usr/share/common-licenses/*; do
  if grep -qwF "$licence" "${files[@]}"; then
    printf '======== %s\n\n' "$licence"
    cat "$licence"
  fi
done
