# SPDX-License-Identifier: MIT
# Sourced by tools/demo.sh and tests/run.sh: the packages of Debian 12 or 13, Ubuntu or Homebrew that each needs.
# These scripts must work with the bash 3.2 and the BSD tools of macOS.

# shellcheck source=tools/toolchain.sh
. "$(dirname "${BASH_SOURCE[0]}")/toolchain.sh"

case $(cat /etc/debian_version 2>/dev/null) in
  1[3-9].* | forky/*) http_package=libllhttp-dev ;;
  *) http_package=libhttp-parser-dev ;;
esac

# What the plugin needs without the command.
library_packages="g++ ninja-build pkg-config libisal-dev libsnappy-dev liblz4-dev libzstd-dev rapidjson-dev
  libfast-float-dev libutfcpp-dev libxxhash-dev libprotobuf-dev libprotoc-dev $http_package libcurl4-openssl-dev"
build_packages="$library_packages libarchive-dev libasio-dev libpcap-dev zlib1g-dev libssl-dev libabsl-dev
  libcli11-dev libyaml-cpp-dev libtomlplusplus-dev libhowardhinnant-date-dev libutf8proc-dev
  dpkg-dev file"  # the last two for cpack
plugin_packages="wireshark-dev"  # and Wireshark itself, where the plugin is to be used
tshark_package=tshark
quick_packages="libgtest-dev ccache mold tshark jq zstd"  # the default run of tests/run.sh
test_packages="libbenchmark-dev time valgrind librdkafka-dev kcat openssl tcpdump iproute2"
browser_packages="chromium"
static_packages="clang-tidy-22"
# ruff and mypy: tests/project/style/requirements.txt
style_packages="clang-22 clang-format-22 shellcheck lua-check"
fuzz_packages="clang-22 libclang-rt-22-dev llvm-22"  # llvm: names in stack traces

is_macos() { [ "$(uname -s)" = Darwin ]; }

if is_macos; then
  # Neither Homebrew on Apple silicon nor Wireshark.app adds itself to the search path.
  PATH=$PATH:/opt/homebrew/bin:/Applications/Wireshark.app/Contents/MacOS
  # The compiler, zlib and libcurl come with Apple's Command Line Tools, which Homebrew requires.
  library_packages="cmake ninja pkgconf snappy lz4 zstd rapidjson fast_float utf8cpp xxhash protobuf llhttp"
  build_packages="$library_packages libarchive asio libpcap openssl@3 abseil cli11 yaml-cpp tomlplusplus
    howard-hinnant-date utf8proc"
  plugin_packages=''
  tshark_package=wireshark
  homebrew_python=$required_python  # Apple's Python is too old for the tests.
  quick_packages="googletest ccache python@$homebrew_python jq"
  command -v tshark >/dev/null || quick_packages+=" $tshark_package"  # The formula conflicts with Wireshark.app's cask.
fi

# Prints the value for KPARSE_WERROR. Other compilers may have other warnings, and these must not stop a build.
warnings_are_errors() {
  if [[ $(uname -m) == x86_64 && $(${CXX:-c++} --version) == *') 16.'* ]]; then echo ON; else echo OFF; fi
}

# configure_preset PRESET [CMAKE OPTION...]: the demo and the tests pass the same options, so that they share a build.
configure_preset() {
  if is_macos; then
    local prefix
    prefix=$(brew --prefix) || return
    # libarchive and libpcap are keg-only, and Apple's compiler does not search Homebrew's headers.
    set -- "$@" -DKPARSE_PLUGIN=OFF \
      "-DCMAKE_PREFIX_PATH=$prefix/opt/libarchive;$prefix/opt/libpcap;$prefix/opt/openssl@3;$prefix" \
      "-DCMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES=$prefix/include" --no-warn-unused-cli \
      "-DPython3_EXECUTABLE=$prefix/opt/python@$homebrew_python/bin/python$homebrew_python"
  fi
  cmake --preset "$@" -DKPARSE_WERROR="$(warnings_are_errors)" >/dev/null
}

# install_formulae FORMULA...: names only the missing ones to Homebrew, which would upgrade the others.
install_formulae() {
  local prefix formula missing=()
  if ! command -v brew >/dev/null; then
    echo "On macOS, the packages come from Homebrew. Install it as https://brew.sh describes, and run this again." >&2
    return 1
  fi
  prefix=$(brew --prefix) || return
  for formula; do
    [ -d "$prefix/opt/$formula" ] || missing+=("$formula")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  echo "Installing ${missing[*]}"
  brew install --formula --quiet "${missing[@]}"
}

# wait_for_apt COMMAND...: repeats it for up to 20 minutes while another apt, such as unattended-upgrades, holds a lock.
# DPkg::Lock::Timeout would not cover the locks of the package lists and the downloads.
wait_for_apt() {
  local errors status announced='' deadline=$((SECONDS + 1200))
  while :; do
    status=0
    errors=$("$@" 2>&1 >/dev/null) || status=$?
    [[ $status -ne 0 && $errors == *'Could not get lock'* && $SECONDS -lt $deadline ]] || break
    [ -n "$announced" ] || echo "Waiting for another apt to finish"
    announced=yes
    sleep 2
  done
  [ -z "$errors" ] || echo "$errors" >&2
  return $status
}

# install_packages PACKAGE...: with Homebrew, as root, or with sudo; says nothing when all are there.
install_packages() {
  local package missing=() as_root=()
  if is_macos; then
    install_formulae "$@"
    return
  fi
  if ! command -v dpkg-query >/dev/null; then
    echo "This is not Debian, so nothing is installed. See \"Any Linux, without root\" in docs/installing.md." >&2
    return 0
  fi
  for package; do
    [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  if [ "$(id -u)" -ne 0 ]; then
    command -v sudo >/dev/null || { echo "As root, please: apt-get install ${missing[*]}" >&2; return 1; }
    as_root=(sudo)
  fi
  echo "Installing ${missing[*]}"
  local apt=(${as_root[@]+"${as_root[@]}"} env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq)
  wait_for_apt "${apt[@]}" update && wait_for_apt "${apt[@]}" install -y --no-install-recommends "${missing[@]}"
}
