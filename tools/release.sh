#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds everything that a release offers into build/artifacts, with the checksums in SHA256SUMS: the source, the Debian
# packages, the static commands for Linux and Windows, the Python wheel, the Lua dissector and the Wireshark profile.
# Runs on Debian 12, in a git checkout without changes.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tools/packages.sh
. tools/packages.sh

die() {
  echo "tools/release.sh: $1" >&2
  exit 1
}

[ $# -eq 0 ] || die "it takes no arguments"
version=$(sed -n 's/^project(kparse VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)
changes=$(git status --porcelain) || die "this is not a git checkout"
[ -z "$changes" ] || die "commit the changes first, so that the binaries match the source archive"
grep -qxF "## $version" CHANGELOG.md || die "CHANGELOG.md has no section for $version"

# shellcheck disable=SC2086  # a list of words
install_packages $build_packages $plugin_packages mold
install_toolchain
out=$PWD/build/artifacts
rm -rf "$out" build/packages build/static-{x86_64,arm64} build/windows{,-libraries} build/wheel  # no earlier options or libraries
mkdir -p "$out"

git archive --prefix="kparse-$version/" -o "$out/kparse-$version.tar.gz" HEAD
git archive --prefix=Kafka/ -o "$out/kparse-$version-wireshark-profile.zip" HEAD:dissector/profile
cp dissector/kparse.lua "$out"

tools/packaging/profile.sh build/packages -DKPARSE_TESTS=OFF ${KPARSE_MAINTAINER:+"-DKPARSE_MAINTAINER=$KPARSE_MAINTAINER"}
cpack --config build/packages/CPackConfig.cmake -B "$out"
compgen -G "$out/kparse-wireshark_*.deb" >/dev/null || die "the plugin was not built"
rm -r "$out/_CPack_Packages"

for architecture in x86_64 arm64; do
  tools/static.sh $architecture
  cp "build/static-$architecture/kparse" "$out/kparse-$version-linux-$architecture"
  cp "build/static-$architecture/licences.txt" "$out/kparse-$version-linux-$architecture-licences.txt"
done

tools/windows.sh
windows=kparse-$version-windows-x86_64
mkdir "build/windows/$windows"
cp build/windows/{kparse.exe,licences.txt} dissector/kparse.lua "build/windows/$windows"
cp dissector/LICENSE "build/windows/$windows/kparse.lua-licence.txt"  # the GPL, which does not apply to kparse.exe
(cd build/windows && cmake -E tar cf "$out/$windows.zip" --format=zip "$windows")

tools/packaging/wheel.sh "$out"

cd "$out"
sums=$(sha256sum -- *)
echo "$sums" | tee SHA256SUMS
echo "These are in $out"
