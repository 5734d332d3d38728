#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs the Debian packages in FOLDER, uses each, and removes them. Run it as root in a Debian 12 that you can
# throw away, such as a container. It needs micromamba, unless the toolchain of tools/toolchain.sh is there.
# usage: tests/project/package/debian.sh FOLDER
set -euo pipefail
folder=$(realpath "${1:?usage: tests/project/package/debian.sh FOLDER}")
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
# shellcheck source=tools/packages.sh
. tools/packages.sh
export DEBIAN_FRONTEND=noninteractive
install() { apt-get install -y -qq --no-install-recommends "$@" >/dev/null; }
has() { grep "$1" >/dev/null || { echo "The output lacks: $1" >&2; return 1; }; }
files() { find /etc /usr /var/lib -iname '*kparse*' -o -path '*/profiles/Kafka' | sort; }
before=$(files)
box=$(mktemp -d)
apt-get update -qq

# One at a time, so that a missing dependency is not supplied by another package.
install "$folder"/kparse_*.deb
kparse report samples/incidents/broker-stall.pcap.zst | has no-response
kparse frames --filter tcp samples/captures/java-4.3-headers-lz4.pcap | has Produce
tar -cf "$box/captures.tar" -C samples/captures java-4.3-headers-lz4.pcap
kparse frames "$box/captures.tar" | has Produce
install man-db
man kparse | has '^NAME'
man kparse-report | has '^NAME'
test -s /usr/share/bash-completion/completions/kparse -a -s /usr/share/zsh/vendor-completions/_kparse

install "$folder"/kparse-wireshark_*.deb
tshark -G plugins | has '^kparse\.so'
tshark -C Kafka -r samples/captures/java-4.3-headers-lz4.pcap -Y kparse | has Produce
tshark -D | has kafka-proxy

install "$folder"/libkparse*.deb g++ ninja-build
install_toolchain
cmake -G Ninja -S tests/project/package -B "$box/cmake" >/dev/null
cmake --build "$box/cmake" >/dev/null
"$box/cmake/user" | has ApiVersions
read -r -a flags <<<"$(pkg-config --cflags --libs kparse-analysis)"
g++ -std=c++20 samples/code/report_pcap.cpp -o "$box/report_pcap" "${flags[@]}"
ldd "$box/report_pcap" | has libkparse_analysis.so
"$box/report_pcap" samples/captures/java-4.3-headers-lz4.pcap | has Produce

apt-get remove -y -qq 'kparse*' 'libkparse*' >/dev/null
diff <(echo "$before") - <<<"$(files)"
rm -r "$box"
echo "The packages work, and leave nothing behind."
