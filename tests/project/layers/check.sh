#!/bin/bash
# SPDX-License-Identifier: MIT
# What the compiler can't check of the design: includes that are drawn nowhere, licences, long files.
# Prints every fault; status 1 if there is one.
set -u
[ "${BASH_VERSINFO[0]}" -ge 4 ] || { echo "skipped: this check of the sources needs bash 4"; exit 77; }
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../../.." || exit 2
faults=0
fault() { echo "$*"; faults=$((faults + 1)); }

analysis='^libkparse/src/((capture|analysis)/|base/support/(hash_table|json_dom))'  # kparse::analysis
declare -A may also layer_of
while read -r name rest; do
  case $name in
    '' | '#'*) ;;
    header) read -r layer headers <<<"$rest"; for h in $headers; do layer_of[kparse/$h.h]=$layer; done ;;
    also) read -r layer headers <<<"$rest"; also[$layer]=" $headers " ;;
    *) may[$name]=" $name $rest " ;;
  esac
done <"$here/layers.txt"

# find_layer PATH: sets `layer` to the innermost folder that is one.
find_layer() {
  layer=${1%/*}
  while [[ -z ${may[$layer]:-} && $layer == */* ]]; do layer=${layer%/*}; done
}

# allowed FILE LAYER INCLUDE
allowed() {
  local target=$3 layer list="${may[$2]}${may[${2%%/*}/*]:-}"
  [[ $list == *" library "* ]] && list+="base protocol "
  [[ ${also[$2]:-} == *" $target "* ]] && return
  case $target in
    kparse/analysis/*) layer=results ;;
    kparse/*)
      layer=${layer_of[${target%.*}.h]:-}  # events.def counts as events.h
      [ -n "$layer" ] || { fault "$1: $target stands in no layer of tests/project/layers/layers.txt"; return; }
      [[ $list == *" library "* ]] && return ;;
    platform/process/*) layer=platform/process ; [[ $1 == tools/* ]] && return ;;
    platform/*) layer=platform ; [[ $1 != libkparse/include/* ]] && return ;;
    absl/*) layer=external ; [[ $1 == tools/* || $1 =~ $analysis ]] && return ;;
    */*) find_layer "$target" ;;
    *) layer=$2 ;;  # beside the file
  esac
  [[ $list == *" $layer "* || $list == *" ${layer%%/*} "* ]] || fault "$1: $2 may not include $target ($layer)"
}

check_includes() {  # FOLDER [LAYER]
  local file line layer=${2:-}
  while IFS=: read -r file line; do
    [ $# -gt 1 ] || find_layer "${file#"$1"/}"
    [ -n "${may[$layer]:-}" ] || { fault "$file: no layer of tests/project/layers/layers.txt"; continue; }
    line=${line#*\"}
    allowed "$file" "$layer" "${line%%\"*}"
  done < <(grep -rHE '^ *# *include +"' --include='*.h' --include='*.cpp' "$1")
}

check_includes libkparse/src
check_includes tools
check_includes dissector dissector
check_includes libkparse/include/kparse/analysis results
for header in libkparse/include/kparse/*.h; do
  name=kparse/$(basename "$header")
  [ -n "${layer_of[$name]:-}" ] || { fault "$header stands in no layer of tests/project/layers/layers.txt"; continue; }
  check_includes "$header" "${layer_of[$name]}"
done

# The core library links its four codecs and nothing else: no Abseil, RapidJSON, CLI11, pcap. Nothing includes tests.
while read -r hit; do fault "$hit: not in the library"; done < <(
  grep -rnE '^ *# *include +[<"](absl|date|rapidjson|utf8proc|CLI|pcap)' --include='*.h' --include='*.cpp' libkparse/src libkparse/include |
    grep -vE "$analysis|^libkparse/src/serde/.*<rapidjson/|^libkparse/src/serde/protobuf/versions.h:.*<absl/log/")
while read -r hit; do fault "$hit: Abseil's containers are not exception-safe; use base/support/hash_table.h"; done < <(
  grep -rnE '^ *# *include +[<"]absl/container' --exclude=hash_table.h libkparse/src)
while read -r hit; do fault "$hit: OpenSSL belongs to the layer tls and to the proxy's channel"; done < <(
  grep -rnE '^ *# *include +[<"]openssl/' --include='*.h' --include='*.cpp' libkparse dissector tools |
    grep -vE '^(libkparse/src/tls/|tools/proxy/((channel|tls_stores|pkcs12_store|java_keys).cpp|key_stores.h):)')
while read -r hit; do fault "$hit: the library neither prints nor ends the program nor throws"; done < <(
  grep -rnE '\b(std::(cout|cerr|printf|abort|exit|terminate)|printf *\(|throw |abort *\()' --include='*.h' --include='*.cpp' libkparse/src libkparse/include |
    grep -vE '^libkparse/src/platform/(process|libstdcxx)/|base/wire/error.cpp:.*throw std::bad_alloc|serde/schema.h:.*throw Failure|^[^:]*:[0-9]+: *(//|\*)|//.*(throw|abort|print)|"[^"]*(throw|abort|print)[^"]*"')
while read -r hit; do fault "$hit: settings of the process belong to the command"; done < <(
  grep -rnE '\b(getenv|setenv|mallopt|malloc_trim|madvise|sigaction|signal|pthread_sigmask|sigprocmask|set_terminate|set_new_handler|setlocale|atexit) *\(' \
    --include='*.h' --include='*.cpp' libkparse/src libkparse/include | grep -vE '^libkparse/src/platform/(process/|.*"TMPDIR")')

# A header with an extension counts as the system's unless it is known to be portable.
system_code='^(libkparse/src/platform/|tools/(live|proxy)/|tools/command/(proxy_|conform_|broker_options))'
portable='(absl|CLI|curl|date|epan|fast_float|google|isa-l|kparse|nanobind|openssl|pcap|rapidjson|toml\+\+|utf8|wiretap|wsutil|yaml-cpp)/'
portable+='|(archive|archive_entry|http_parser|llhttp|lz4frame|snappy|utf8proc|wireshark|ws_version|xxhash|zlib|zstd|zstd_errors)\.h'
portable+='|(stddef|stdint|[in]mmintrin|arm_acle)\.h'
while read -r hit; do fault "$hit: a system's own headers belong to libkparse/src/platform"; done < <(
  grep -rnE '^ *# *include *(<[^>]*\.|"platform/windows/)' --include='*.h' --include='*.cpp' libkparse tools dissector |
    grep -vE "$system_code|<($portable)")
while read -r hit; do fault "$hit: on Windows, only platform/files.h and descriptors.h handle every file name"; done < <(
  grep -rnE '<(filesystem|fstream)>|std::(filesystem|[io]?fstream)|\bfopen\(' --include='*.h' --include='*.cpp' libkparse/{src,include} tools |
    grep -vE "$system_code")
while read -r hit; do fault "$hit: a thread_local object needs platform::PerThread"; done < <(
  grep -rnE '^ *(static |inline )*thread_local ' --include='*.h' --include='*.cpp' libkparse tools | grep -vE 'PerThread<|= (nullptr|0);')
while read -r hit; do fault "$hit: rules and detectors use the model's PerConnection and PerRequest"; done < <(
  grep -rnE '\b(Connection|Request)Map\b|(connection|request)_map\.h' libkparse/src/checks/lint libkparse/src/analysis/incidents)
while read -r hit; do fault "$hit: nothing includes tests"; done < <(
  grep -rnE '^ *# *include +"(\.\./)*tests/' --include='*.h' --include='*.cpp' libkparse tools dissector samples)

while IFS= read -r -d '' file; do
  head -n 2 "$file" | grep -q 'SPDX-License-Identifier: ' || fault "$file: no SPDX line at the top"
done < <(find CMakeLists.txt .ci .clang-format .clang-tidy libkparse tools tests samples dissector -path tests/data -prune -o -type f \
  \( -name '*.h' -o -name '*.cpp' -o -name '*.k' -o -name '*.cmake' -o -name CMakeLists.txt -o -name '*.sh' -o -path .ci/run -o -name '.clang-*' \) -print0)

while read -r lines file; do
  [ "$file" = total ] || [ "$lines" -le 500 ] || grep -q "^$file " "$here/long_files.txt" || fault "$file: $lines lines: split it, or say why not in tests/project/layers/long_files.txt"
done < <(find libkparse tools dissector tests samples -path tests/data -prune -o -type f \( -name '*.h' -o -name '*.cpp' -o -name '*.k' -o -name '*.sh' \) -exec wc -l {} +)

echo "$faults faults"
[ "$faults" -eq 0 ]
