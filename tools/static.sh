#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the command as one static Linux binary, build/static-ARCHITECTURE/kparse. Runs on Debian 12.
# usage: tools/static.sh [x86_64|arm64]
# Without an argument it builds for this machine. For another architecture, it needs micromamba, and Debian's
# libraries are unpacked in the build folder, not installed.
# The binary finds host names only in /etc/hosts and DNS, and users only in /etc/passwd. Its gzip batches are
# slower. `extract`, and commands that read a pipe twice, need /proc and /dev/fd. SSL_CERT_FILE can replace --ca.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tools/packages.sh
. tools/packages.sh
# shellcheck source=tools/packaging/cross_compiler.sh
. tools/packaging/cross_compiler.sh

case ${1:-$(uname -m)} in
  x86_64 | amd64) name=x86_64 machine=x86_64 debian=amd64 conda=linux-64 ;;
  arm64 | aarch64) name=arm64 machine=aarch64 debian=arm64 conda=linux-aarch64 ;;
  *) echo "usage: tools/static.sh [x86_64|arm64]" >&2; exit 2 ;;
esac
work=$PWD/build/static-$name
read -r -d '' -a packages <<<"$build_packages libdbus-1-dev" || true
install_packages "${packages[@]}"
install_toolchain

unpack_libraries() {
  local root=$1 package link libraries=()
  local apt=(apt-get -qq -o "APT::Architecture=$debian" -o "APT::Architectures=$debian" -o "Dir::State=$work/apt"
    -o "Dir::State::status=$work/apt/status" -o "Dir::Cache=$work/apt" -o "APT::Sandbox::User=$(id -un)")
  for package in "${packages[@]}"; do
    [[ $package != *-dev || $package == dpkg-dev ]] || libraries+=("$package")
  done
  mkdir -p "$work"/apt/{lists,archives}/partial
  touch "$work/apt/status"
  "${apt[@]}" update
  "${apt[@]}" install --download-only --no-install-recommends "${libraries[@]}"
  for package in "$work"/apt/archives/*.deb; do dpkg-deb -x "$package" "$root.new"; done
  find "$root.new" -type l -lname '/*' | while read -r link; do ln -sfn "$root$(readlink "$link")" "$link"; done
  mv "$root.new" "$root"
}

options=() strip=strip
if [ $machine != "$(uname -m)" ]; then
  install_cross_compiler $conda
  root=$work/root strip=$cross-strip
  [ -d "$root" ] || unpack_libraries "$root"
  export PKG_CONFIG_SYSROOT_DIR=$root
  export KPARSE_ROOT=$root KPARSE_DEBS=$work/apt/archives
  export PKG_CONFIG_LIBDIR=$root/usr/lib/$machine-linux-gnu/pkgconfig:$root/usr/share/pkgconfig
  # This compiler does not know Debian's folders for each architecture.
  options=(-DCMAKE_SYSTEM_NAME=Linux "-DCMAKE_SYSTEM_PROCESSOR=$machine" "-DCMAKE_CXX_COMPILER=$cross-g++"
    "-DCMAKE_CXX_FLAGS=-idirafter=/usr/include/$machine-linux-gnu -B\"$root/usr/lib/$machine-linux-gnu\""
    "-DCMAKE_LIBRARY_ARCHITECTURE=$machine-linux-gnu"
    "-DCMAKE_SYSROOT=$root" -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER)
fi

cmake -S . -B "$work" -G Ninja -DCMAKE_BUILD_TYPE=Release -DKPARSE_STATIC=ON \
  -DKPARSE_TESTS=OFF -DKPARSE_PLUGIN=OFF -DMOLD=OFF "${options[@]}" >/dev/null
cmake --build "$work" -j "$(nproc)" --target kparse_command
"$strip" -o "$work/kparse" "$work/bin/kparse"
{
  printf '======== kparse\n\n'
  cat LICENSE
  printf '\n%s\n' "The binary contains these Debian 12 packages, whose sources 'apt-get source' fetches. To link it with" \
    "another version of one, such as glibc, run tools/static.sh in the source of kparse." ""
  tools/packaging/notices.sh libc6-dev libdbus-1-dev "$http_package" liblz4-dev libpcap0.8-dev libsnappy-dev libssl-dev \
    libstdc++6 libyaml-cpp-dev libzstd-dev zlib1g-dev
} >"$work/licences.txt"
echo "Built $work/kparse. Pass it on together with $work/licences.txt."
