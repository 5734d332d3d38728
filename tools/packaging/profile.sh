#!/bin/bash
# SPDX-License-Identifier: MIT
# Configures a build folder for profile-guided optimisation with gcc: builds an instrumented command there, and trains
# it on the captures of the repository, except for the benchmark's. The next build in that folder uses the profile,
# and optimises the packaged command at link time. It needs the linker mold.
# usage: tools/packaging/profile.sh FOLDER [CMAKE OPTION...]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
folder=${1:?usage: tools/packaging/profile.sh FOLDER [CMAKE OPTION...]}
shift

cmake --preset release -B "$folder" -DCMAKE_CXX_FLAGS=-fprofile-generate "$@" >/dev/null
cmake --build "$folder" -j "$(nproc)" --target kparse_command
find "$folder" -name '*.gcda' -delete # the build has run its own generator

commands=("report --threads 1" "report --threads 2" "report --brief --format json" "report --details" "lint --fail-on never"
  "records --format ndjson" "frames")
while read -r capture; do
  for command in "${commands[@]}"; do
    # shellcheck disable=SC2086  # a list of words
    "$folder/bin/kparse" $command "$capture" >/dev/null 2>&1 && continue
    # Some captures are unreadable on purpose.
    [ $? -le 3 ] || {
      echo "tools/packaging/profile.sh: kparse $command $capture failed" >&2
      exit 1
    }
  done
done < <(find samples tests/data/captures -name '*.pcap*' ! -name '*.json*' ! -name '*.txt' ! -name 'healthy-a.*' ! -path '*/ordinary/*')

# Code that the training has not run, such as TLS and the proxy, is optimised as usual. Two threads miscount a little.
flags="-fprofile-use -fprofile-partial-training -fprofile-correction -Wno-missing-profile"
# The objects also hold machine code, for the static libraries and for each link but that of the packaged command.
# Those links need mold: GNU ld trusts an archive's index, which lists symbols that the machine code lacks.
cmake "$folder" "-DCMAKE_CXX_FLAGS=$flags -flto -ffat-lto-objects" \
  -DCMAKE_{EXE,SHARED,MODULE}_LINKER_FLAGS="-fno-lto -fuse-ld=mold" >/dev/null
