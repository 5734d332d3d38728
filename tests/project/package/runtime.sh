#!/bin/bash
# SPDX-License-Identifier: MIT
# The packages are built with a newer GCC than Debian 12 has, but must run with its C++ runtime.
# usage: tests/project/package/runtime.sh BINARY...
set -euo pipefail
if ! grep -qsx 'VERSION_CODENAME=bookworm' /etc/os-release; then
  echo "skipped: the packages are built on Debian 12"
  exit 77
fi

# The newest symbol versions of GCC 12. Source: "ABI Policy and Guidelines" in the manual of libstdc++.
newest=(GLIBCXX_3.4.30 CXXABI_1.3.13 GCC_12.0.0)
status=0
for binary; do
  symbols=$(objdump --dynamic-syms "$binary")
  for limit in "${newest[@]}"; do
    needed=$({ grep -oE "\b${limit%_*}_[0-9.]+" <<<"$symbols" || true; echo "$limit"; } | sort --version-sort | tail -n 1)
    [ "$needed" != "$limit" ] || continue
    echo "$binary needs $needed. Define these in libkparse/src/platform/libstdcxx:"
    grep -wF "$needed" <<<"$symbols" | c++filt
    status=1
  done
done
exit $status
