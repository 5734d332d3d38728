#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the Linux wheel with the libraries that it needs, and their licences. Runs on Debian 12, and needs PyPI.
# OpenSSL, which Python needs too, and libcurl, for --registry, stay the system's. They must match each other and the
# system's certificate store.
# usage: tools/packaging/wheel.sh FOLDER [WHEEL]
# WHEEL is a result of `pip wheel` on this machine, to use instead of a new build.
set -euo pipefail
out=$(realpath -m "${1:?usage: tools/packaging/wheel.sh FOLDER [WHEEL]}") plain=${2:+$(realpath "$2")}
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tools/packages.sh
. tools/packages.sh

# shellcheck disable=SC2086  # a list of words
install_packages $build_packages
install_toolchain
python3 -m venv build/wheel-venv
export PATH=$PWD/build/wheel-venv/bin:$PATH PIP_DISABLE_PIP_VERSION_CHECK=1
pip install --quiet auditwheel==6.8.2 patchelf==0.19.3.0 wheel==0.48.0 "$(grep -o 'nanobind[<>=][^"]*' pyproject.toml)"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$out" "$work/prepared"

if [ -n "$plain" ]; then
  cp "$plain" "$work"
else
  pip wheel --quiet --no-deps --wheel-dir "$work" --config-settings build-dir=build/wheel .
fi
wheel unpack --dest "$work/plain" "$work"/*.whl >/dev/null
contents=$(echo "$work"/plain/*)

# The command must be at a known place relative to its libraries. auditwheel would move it too, but its launcher fails
# after `pip install --user`, and leaves SIGPIPE ignored.
script=$(echo "$contents"/*.data/scripts/kparse)
install -D "$script" "$contents/kparse/bin/kparse"
{ echo '#!python'; cat tools/packaging/wheel_launcher.py; } >"$script"

# auditwheel cannot see what kparse loads on demand. These keep their names, and it adds what they need.
for library in libpcap.so.0.8 libarchive.so.13; do
  install -D "$(g++ -print-file-name=$library)" "$contents/kparse.libs/$library"
done
wheel pack --dest-dir "$work/prepared" "$contents" >/dev/null
auditwheel repair --exclude libcrypto.so.3 --exclude libssl.so.3 --wheel-dir "$work/repaired" "$work"/prepared/*.whl

wheel unpack --dest "$work/final" "$work"/repaired/*.whl >/dev/null
contents=$(echo "$work"/final/*)
# auditwheel has added a hash to each name.
packages=$(find "$contents/kparse.libs" -type f -printf "*/$(g++ -print-multiarch)/%f\n" | sed -E 's/-[0-9a-f]{8}\././' |
  xargs dpkg-query --search | sed 's/: .*//' | sort -u)
{
  printf '%s\n' "The wheel contains code of these Debian 12 packages, whose sources 'apt-get source' fetches." \
    "The shared libraries are in kparse.libs, where you can replace them." ""
  printf '======== nanobind and its robin_map, from PyPI\n\n'
  cat build/wheel-venv/lib/*/site-packages/nanobind-*.dist-info/licenses/LICENSE
  sed '\|\*/|q' build/wheel-venv/lib/*/site-packages/nanobind/ext/robin_map/include/tsl/robin_map.h
  # shellcheck disable=SC2086  # a list of words
  tools/packaging/notices.sh libstdc++6 $packages
} >"$(echo "$contents"/*.dist-info)/licenses/third-party.txt"
wheel pack --dest-dir "$out" "$contents"
