#!/bin/bash
# SPDX-License-Identifier: MIT
# Tests kparse.exe under Wine.
# usage: tests/platform/wine.sh LINUX_KPARSE KPARSE.EXE [COMMAND...]
# COMMAND runs in the place of the tests. For it, KPARSE names a script that starts kparse.exe.
# The output on the real captures equals Linux's, except for the gzip bytes that `extract --redact` writes. Colours,
# Ctrl-Break, closing the window and PowerShell are not tested.
set -euo pipefail
KPARSE_LINUX=$(realpath "$1") KPARSE_EXE=$(realpath "$2")
shift 2
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=tests/platform/start_wine.sh
. tests/platform/start_wine.sh
start_wine
export KPARSE_LINUX KPARSE_EXE KPARSE=$wine_folder/kparse KPARSE_HELPER=$wine_folder/helper.exe
export KPARSE_SHARED=$PWD/tests/data PYTHONDONTWRITEBYTECODE=1
printf '#!/bin/bash\nexec %q %q "$@"\n' "$wine_folder/bin/wine" "$KPARSE_EXE" >"$KPARSE"
chmod +x "$KPARSE"
tests/platform/compile_for_windows.sh "$KPARSE_HELPER"
if [ $# -gt 0 ]; then
  "$@"
  exit
fi

status=0
check() {
  echo "-- $*"
  python3 "$@" || status=1
}
check tests/platform/windows_test.py
for name in result_files kept_files overwriting; do check "tests/command/cli/${name}_test.py"; done
check tests/project/first_run/sample_facts.py "$KPARSE"
check tests/conformance/golden.py "$KPARSE" golden
check tests/conformance/payloads.py "$KPARSE" golden
check tests/conformance/truth.py "$KPARSE" captures/tls --tls
check tests/conformance/mangled.py "$KPARSE" captures/mangled
check tests/conformance/serde.py "$KPARSE" captures/serde --skip={audit,clicks,prices,reviews,sessions}  # Protobuf's topics
check tests/conformance/dump_log.py "$KPARSE" log_segments
# The lines that are left out need libpcap or Protobuf, or list the commands, features and options of a build.
# --redact compresses batches again, and zlib gives other bytes for gzip than ISA-L.
check tests/project/compare_builds.py "$KPARSE_LINUX" "$KPARSE" tests/data/captures/real samples/{incidents,tls} --threads 2 \
  --without '^(--help|--version|man$|completions [a-z])|^(?!encode|craft)[a-z]+ --help|^man (?!encode|craft)|--filter|--schemas|--redact'
exit $status
