# SPDX-License-Identifier: MIT
# shellcheck shell=bash disable=SC2034
# Sourced by the scripts that build for Windows or for another processor. Debian's cross compilers lack much of C++23,
# so these come from conda-forge.

cross_gcc=15
cross_compilers=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/build/cross-gcc-$cross_gcc

# install_cross_compiler win-64|linux-aarch64|linux-64: sets `cross` to the path of its programs up to their last word,
# so that "$cross-g++" is the compiler.
install_cross_compiler() {
  local environment=$cross_compilers/$1
  case $1 in
    win-64) cross=$environment/bin/x86_64-w64-mingw32 ;;
    linux-aarch64) cross=$environment/bin/aarch64-conda-linux-gnu ;;
    linux-64) cross=$environment/bin/x86_64-conda-linux-gnu ;;
  esac
  [ ! -e "$environment/complete" ] || return 0
  if ! command -v micromamba >/dev/null; then
    echo "The compiler for $1 needs micromamba (https://mamba.readthedocs.io)." >&2
    return 1
  fi
  echo "Installing GCC for $1 into $environment"
  rm -rf "$environment"
  micromamba create --quiet --yes --prefix "$environment" --override-channels --channel conda-forge \
    "gxx_impl_$1=$cross_gcc" || return
  # The licences are only in micromamba's cache, which may be emptied later.
  local record
  mkdir "$environment/licences"
  for record in "$environment"/conda-meta/mingw-w64-*.json; do
    [ -e "$record" ] || continue
    {
      printf '======== %s\n\n' "$(basename "$record" .json)"
      find "$(sed -n 's/.*"extracted_package_dir": "\(.*\)".*/\1/p' "$record")/info/licenses" -type f -exec cat {} +
    } >"$environment/licences/$(basename "$record" .json)" || return
  done
  touch "$environment/complete"
}
