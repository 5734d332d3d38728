#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the Wireshark plugin and puts it where Wireshark looks for the plugins of the user who calls this; called by
# root, where it looks for those of all users.
# The extcap of `kparse proxy` goes into the matching folder, with a copy of the command.
# It offers the profile "Kafka" too: columns, colouring rules and filter buttons.
# --without-command leaves out the extcap, and needs none of the command's dependencies.
#   tools/install-plugin.sh [--without-command] [--profile | --no-profile | --uninstall]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/apparmor.sh
. tools/packages.sh

die() {
  printf '%s\n' "$@" >&2
  exit 1
}

if is_macos; then
  die "The native plugin is not built on macOS. Use the Lua dissector, which docs/wireshark-lua.md describes:" \
    "  mkdir -p ~/.local/lib/wireshark/plugins && cp dissector/kparse.lua ~/.local/lib/wireshark/plugins"
fi

# Wireshark or tshark: both know the folders and the version.
program() {
  local name
  for name in tshark wireshark; do
    command -v "$name" && return
  done
  die "Neither tshark nor Wireshark is installed here." "Debian: apt-get install wireshark (or tshark)"
}

folder() { "$wireshark" -G folders 2>/dev/null | sed -n "s/^$1:[[:space:]]*//p" | head -n 1; }

# "4.0" of "4.0.17"
minor() { sed -E 's/^([0-9]+\.[0-9]+).*/\1/' <<<"$1"; }

preset=release packages=$build_packages targets=(kparse_plugin kparse_command) options=()
for option; do
  if [ "$option" = --without-command ]; then
    preset=plugin packages=$library_packages targets=(kparse_plugin)
  else
    options+=("$option")
  fi
done
set -- ${options[@]+"${options[@]}"}

wireshark=$(program)
version=$("$wireshark" --version 2>/dev/null | sed -nE '1s/^[^0-9]*([0-9]+\.[0-9]+\.[0-9]+).*/\1/p')
[ -n "$version" ] || die "$wireshark --version doesn't tell its version."

# Wireshark ignores personal plugins (and WIRESHARK_PLUGIN_DIR) when root runs it.
if [ "$(id -u)" -eq 0 ]; then
  place=$(folder "Global Plugins")
  profile=$(folder "Global configuration")/profiles/Kafka
  extcap=$(folder "Global Extcap path")
  [ -n "$extcap" ] || extcap=$(folder "Extcap path")  # before Wireshark 4.2
  whose="all users (as root, Wireshark ignores personal plugins)"
else
  place=$(folder "Personal Plugins")
  profile=$(folder "Personal configuration")/profiles/Kafka
  extcap=$(folder "Personal Extcap path")
  [ -n "$extcap" ] || extcap=$(folder "Personal configuration")/extcap  # before Wireshark 4.2
  whose="$(id -un)"
fi
[ -n "$place" ] || die "$wireshark -G folders names no folder for plugins: was it built without them?"
[ -n "$extcap" ] || die "$wireshark -G folders names no folder for extcap programs."
extcap=$extcap/kparse-proxy
# Older versions name the folder without the version.
[ "$(basename "$place")" = "$(minor "$version")" ] || place=$place/$(minor "$version")
plugin=$place/epan/kparse.so

case ${1:-} in
  --uninstall)
    [ -e "$plugin" ] || die "$plugin isn't there."
    rm "$plugin"
    echo "Removed $plugin"
    if [ -e "$extcap" ]; then
      rm -rf "$extcap" "$extcap.d"
      echo "Removed $extcap"
    fi
    if diff -rq -x recent dissector/profile "$profile" >/dev/null 2>&1; then
      rm -r "$profile"
      echo "Removed $profile"
    elif [ -e "$profile" ]; then
      echo "Kept $profile, which has your changes. Its filters need the plugin."
    fi
    exit
    ;;
  "" | --profile | --no-profile) ;;
  *) die "usage: tools/install-plugin.sh [--without-command] [--profile | --no-profile | --uninstall]" ;;
esac

if command -v dpkg-query >/dev/null; then install_packages $packages wireshark-dev; fi
install_toolchain
configured=build/$preset/CMakeCache.txt
if [ -e "$configured" ]; then cmake --preset $preset >/dev/null; else cmake --preset $preset -DKPARSE_TESTS=OFF >/dev/null; fi
config=$(sed -n 's/^Wireshark_DIR:PATH=//p' "$configured")/WiresharkConfig.cmake
[ -e "$config" ] || die "Wireshark's headers aren't here. Debian: apt-get install wireshark-dev"
headers=$(sed -n 's/^set(Wireshark_VERSION "\(.*\)").*/\1/p' "$config")
[ "$(minor "$headers")" = "$(minor "$version")" ] || die \
  "The headers here are Wireshark $headers's, but $wireshark is $version: a plugin built with the ones is not loaded" \
  "by the other. Install the headers (Debian: wireshark-dev) that belong to $wireshark."
cmake --build --preset $preset --target "${targets[@]}"

mkdir -p "$place/epan"
install -s -m 644 build/$preset/plugins/kparse.so "$plugin"
echo "Installed for $whose, Wireshark $version:"
echo "  $plugin"
if [ $preset = release ]; then
  install -D -m 755 tools/proxy/kparse-proxy "$extcap"
  install -s -D -m 755 build/release/bin/kparse "$extcap.d/kparse"
  echo "  $extcap"
fi
if ! "$wireshark" -G plugins 2>/dev/null | grep '^kparse\.so'; then
  "$wireshark" -G plugins 2>&1 | grep -i kparse >&2 || true
  echo "But $wireshark doesn't load it." >&2
  # AppArmor does not confine the GUI, so the profile "Kafka" is still of use.
  explain_confined_tshark >&2 || exit 1
else
  explain_confined_tshark || true
fi

choice=${1:-}
if [ -z "$choice" ] && [ ! -e "$profile" ] && [ -t 0 ] && [ -t 1 ]; then
  read -r -p "Add the Wireshark profile \"Kafka\" (columns, colouring rules, filter buttons)? [Y/n] " answer || answer=n
  case $answer in "" | [yY]*) choice=--profile ;; *) choice=--no-profile ;; esac
fi
if [ "$choice" = --profile ] && [ -e "$profile" ]; then
  echo "Kept the existing profile in $profile. Remove it to get a new copy."
elif [ "$choice" = --profile ]; then
  mkdir -p "$profile"
  install -m 644 dissector/profile/* "$profile/"
  echo "Added the profile in $profile. Choose it under Edit > Configuration Profiles, or run wireshark -C Kafka."
elif [ -z "$choice" ] && [ ! -e "$profile" ]; then
  echo "For a profile with Kafka columns, colouring rules and filter buttons: tools/install-plugin.sh --profile"
fi
echo
echo "To check:  $(basename "$wireshark") -G plugins | grep kparse"
echo "To remove: tools/install-plugin.sh --uninstall"
[ "$(id -u)" -eq 0 ] || echo "When root runs Wireshark, it ignores personal plugins: capture as a user, or install as root for all."
