# SPDX-License-Identifier: MIT
# Sourced by tools/windows.sh and the checks of macOS and Arm: builds static libraries for another system from
# Debian 12's source packages. The caller sets these variables:
#   prefix               the folder for everything, as an absolute path
#   cc, cxx, ar, ranlib  the programs
#   optimisation         such as -O2
#   openssl_options      an array: OpenSSL's name for the system, then further options
#   openssl_libraries    an array: libcrypto.a, and libssl.a for the proxy
# shellcheck shell=bash disable=SC2034,SC2154

cross_packages=(g++ ninja-build pkg-config make perl dpkg-dev)
protocol_sources=(zlib snappy lz4 libzstd fast-float utfcpp xxhash)
command_sources=("${protocol_sources[@]}" abseil yaml-cpp http-parser rapidjson cli11 tomlplusplus openssl
  howardhinnant-date utf8proc)

# write_toolchain SYSTEM PROCESSOR [LINE...]: writes $prefix/toolchain.cmake, with which CMake finds only these libraries.
write_toolchain() {
  mkdir -p "$prefix"
  cat >"$prefix/toolchain.new" <<END
set(CMAKE_SYSTEM_NAME $1)
set(CMAKE_SYSTEM_PROCESSOR $2)
set(CMAKE_C_COMPILER "$cc")
set(CMAKE_CXX_COMPILER "$cxx")
set(CMAKE_AR "$(command -v "$ar")" CACHE FILEPATH "")
set(CMAKE_RANLIB "$(command -v "$ranlib")" CACHE FILEPATH "")
set(CMAKE_FIND_ROOT_PATH "$prefix")
set(CMAKE_PREFIX_PATH "$prefix")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_LIBDIR} "$prefix/lib/pkgconfig")
set(ENV{PKG_CONFIG_PATH} "")
set(OPENSSL_USE_STATIC_LIBS ON)
$(printf '%s\n' "${@:3}")
END
  cmp -s "$prefix"/toolchain.{new,cmake} || rm -rf "$prefix/licences"  # Another compiler must build the libraries again.
  cmake -E copy_if_different "$prefix/toolchain.new" "$prefix/toolchain.cmake"
  rm "$prefix/toolchain.new"
}

private_apt() {
  local state=$prefix/work/apt
  apt-get -qq -o "Dir::Etc::SourceList=$state/sources.list" -o "Dir::Etc::SourceParts=$state/sources.list.d" \
    -o "Dir::State::lists=$state/lists" -o "Dir::Cache=$state" -o "APT::Sandbox::User=$(id -un)" "$@"
}

# Uses the mirrors that the system has for binary packages. apt lists them, in whichever format they were written.
update_source_lists() {
  local state=$prefix/work/apt
  mkdir -p "$state"/{lists/partial,sources.list.d}
  # shellcheck disable=SC2016  # apt's own variables
  apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE)' 'Component: main' | sort -u |
    sed -nE 's|.* bookworm(-[us][a-z]+)?$|deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] & main|p' \
      >"$state/sources.list"
  [ -s "$state/sources.list" ] || { echo "This needs Debian 12, but none of apt's sources names bookworm." >&2; exit 1; }
  private_apt update || true  # Other vendors' repositories fail, since only Debian's signature is accepted.
}

upstream_version() { dpkg-parsechangelog -S Version | sed -E 's/^[0-9]+://; s/^([0-9.]*[0-9]).*/\1/'; }

# compile_library NAME COMPILER FILE...: makes libNAME.a, without the library's own build system.
compile_library() {
  local name=$1 compiler=$2
  shift 2
  printf '%s\n' "$@" | xargs -P "$(nproc)" -I{} "$compiler" "$optimisation" -DNDEBUG -I. -c {} -o {}.o
  "$ar" rcs "$prefix/lib/lib$name.a" "${@/%/.o}"
}

# write_pkg_config MODULE NAME
write_pkg_config() {
  printf '%s\n' "Name: $1" "Description: $1" "Version: $(upstream_version)" "Cflags: -I\"$prefix/include\"" \
    "Libs: -L\"$prefix/lib\" -l$2" >"$prefix/lib/pkgconfig/$1.pc"
}

# Some of these libraries ask for a CMake so old that CMake 4 refuses them.
configure_library() {
  cmake -S . -B out -G Ninja --toolchain "$prefix/toolchain.cmake" --install-prefix "$prefix" -DCMAKE_INSTALL_LIBDIR=lib \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_{C,CXX}_FLAGS_RELEASE="$optimisation -DNDEBUG" -DBUILD_TESTING=OFF \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 "$@"
}

install_with_cmake() {
  configure_library "$@"
  cmake --build out -j "$(nproc)" --target install
}

# Each recipe runs in its unpacked source package.

recipe_zlib() {  # Debian removes the files with which it builds for Windows.
  sed -i 's/^#ifdef HAVE_UNISTD_H.*/#if 1/' zconf.h
  sed -i 's/ || defined(TARGET_OS_MAC)//' zutil.h  # It means Mac OS 9, but today's clang defines it too.
  compile_library z "$cc" ./*.c
  cp zlib.h zconf.h "$prefix/include"
}

recipe_snappy() {  # Debian adds a static target, whose file name is free only in a shared build.
  configure_library -DBUILD_SHARED_LIBS=ON -DSNAPPY_ENABLE_RTTI=ON -DSNAPPY_BUILD_{TESTS,BENCHMARKS}=OFF -DSNAPPY_INSTALL=OFF
  cp out/config.h out/snappy-stubs-public.h .
  sed -i 's/^#if.*HAVE_CONFIG_H.*/#if 1/' snappy-stubs-internal.h  # Its fast paths depend on config.h.
  compile_library snappy "$cxx" snappy{,-c,-sinksource,-stubs-internal}.cc
  cp snappy{,-c,-sinksource,-stubs-public}.h "$prefix/include"
  write_pkg_config snappy snappy
}

recipe_lz4() {
  compile_library lz4 "$cc" lib/*.c
  cp lib/lz4*.h "$prefix/include"
  write_pkg_config liblz4 lz4
}

recipe_libzstd() {
  compile_library zstd "$cc" lib/{common,compress,decompress}/*.[cS]
  cp lib/zstd*.h "$prefix/include"
  write_pkg_config libzstd zstd
}

recipe_fast-float() { cp -r include/fast_float "$prefix/include"; }

recipe_utfcpp() { cp -r source/utf8 "$prefix/include"; }

recipe_xxhash() { cp xxhash.h "$prefix/include"; }

recipe_howardhinnant-date() { cp -r include/date "$prefix/include"; }

recipe_utf8proc() {
  sed -i 's/^#ifdef UTF8PROC_STATIC/#if 1/' utf8proc.h  # For Windows, it would declare the functions of a DLL.
  compile_library utf8proc "$cc" utf8proc.c
  cp utf8proc.h "$prefix/include"
  write_pkg_config libutf8proc utf8proc
}

recipe_abseil() {  # Only the hash tables. The whole library takes minutes, and Debian's patches assume GNU's linker.
  local package=$prefix/lib/cmake/absl
  compile_library absl "$cxx" absl/container/internal/raw_hash_set.cc absl/hash/internal/{hash,city,low_level_hash}.cc \
    absl/base/internal/{throw_delegate,raw_logging}.cc
  find absl \( -name '*.h' -o -name '*.inc' \) -exec cp --parents -t "$prefix/include" {} +
  mkdir -p "$package"
  echo "set(PACKAGE_VERSION $(upstream_version))" >"$package/abslConfigVersion.cmake"
  cat >"$package/abslConfig.cmake" <<END
foreach(table absl::flat_hash_map absl::flat_hash_set)
  if(NOT TARGET \${table})
    add_library(\${table} STATIC IMPORTED)
    set_target_properties(\${table} PROPERTIES
      IMPORTED_LOCATION "$prefix/lib/libabsl.a" INTERFACE_INCLUDE_DIRECTORIES "$prefix/include")
  endif()
endforeach()
END
}

recipe_yaml-cpp() {  # It uses <cstdint> without including it.
  install_with_cmake -DYAML_CPP_BUILD_{TESTS,TOOLS,CONTRIB}=OFF "-DCMAKE_CXX_FLAGS=-include cstdint"
}

recipe_http-parser() {
  sed -i 's/define HTTP_PARSER_STRICT 1/define HTTP_PARSER_STRICT 0/' http_parser.h  # as its Makefile builds it
  compile_library http_parser "$cc" http_parser.c
  cp http_parser.h "$prefix/include"
}

recipe_rapidjson() { install_with_cmake -DRAPIDJSON_BUILD_{DOC,EXAMPLES,TESTS}=OFF; }

recipe_cli11() { install_with_cmake -DCLI11_BUILD_{DOCS,EXAMPLES,TESTS}=OFF; }

recipe_googletest() { install_with_cmake -DBUILD_GMOCK=OFF; }

recipe_tomlplusplus() { cp -r include/toml++ "$prefix/include"; }

recipe_openssl() {
  # On Windows any user can create the folders of the build machine, so nothing may be loaded from a fixed path.
  CC="'$cc'" AR="'$ar'" RANLIB="'$ranlib'" CFLAGS=$optimisation perl Configure "${openssl_options[@]}" \
    no-{autoload-config,dso,engine,module,shared,tests,makedepend,legacy,ui-console} \
    no-{aria,bf,blake2,camellia,cast,cmac,cmp,cms,comp,ct,dsa,ec2m,idea,md4,ocb,ocsp,rc2,rc4,rmd160,scrypt,seed} \
    no-{siphash,siv,sm2,sm3,sm4,srp,ts,whirlpool}
  make -j "$(nproc)" build_generated
  make -j "$(nproc)" "${openssl_libraries[@]}"
  cp "${openssl_libraries[@]}" "$prefix/lib"
  cp --parents include/openssl/*.h "$prefix"
}

# build_libraries SOURCE_PACKAGE...: builds those that $prefix lacks. Delete $prefix to get Debian's updates.
# $prefix/licences/PACKAGE is written last, so it also records that the library is complete.
build_libraries() {
  local package log=$prefix/work/log
  rm -rf "$prefix/work"
  mkdir -p "$prefix"/{include,lib/pkgconfig,licences}
  for package; do
    [ ! -f "$prefix/licences/$package" ] || continue
    [ -d "$prefix/work" ] || update_source_lists
    echo "Building $package"
    mkdir "$prefix/work/$package"
    (
      # A trap, because `||` would turn off `set -e` in the recipe.
      trap '[ $? -eq 0 ] || tail -n 40 "$log" >&3' EXIT
      cd "$prefix/work/$package" || exit
      private_apt source --only-source "$package"
      cd ./*/ || exit
      "recipe_$package"
      printf '======== %s %s\n\n' "$package" "$(dpkg-parsechangelog -S Version)" |
        cat - debian/copyright >"$prefix/licences/$package"
    ) 3>&2 >"$log" 2>&1
  done
  rm -rf "$prefix/work"
}
