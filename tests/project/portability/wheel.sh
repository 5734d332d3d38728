#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs the wheel in a Debian that has only Python. KPARSE_WHEEL names a wheel to check instead of a new one.
# shellcheck source=tests/project/portability/common.sh
. tests/project/portability/common.sh

[ "$(id -u)" -eq 0 ] || skip "a chroot needs root"
unshare --mount true || skip "a chroot needs the right to mount /proc"
need_pypi
install_packages mmdebstrap xz-utils
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
if [ -n "${KPARSE_WHEEL:-}" ]; then cp "$KPARSE_WHEEL" "$work"; else tools/packaging/wheel.sh "$work"; fi

root=$work/root
mmdebstrap --quiet --variant=minbase --include=python3-venv bookworm "$root"
# Debian's Python is too old, but brings the libraries that a Python needs.
cp -aH "$(python3 -c 'import sys; print(sys.base_prefix)')" "$root/python"
cp "$work"/*.whl "$root"
cp samples/incidents/broker-stall.pcap.zst samples/captures/otel-traceparent.pcap "$root"
xz "$root/otel-traceparent.pcap"
cat >"$root/check.sh" <<'END'
[ -z "$(ldconfig -p | grep -E 'lib(snappy|absl|protobuf|isal|pcap|archive)')" ]
/python/bin/python3 -m venv /venv
. /venv/bin/activate
pip install --quiet --no-index /*.whl
grep -q '^======== libsnappy' /venv/lib/*/site-packages/kparse-*.dist-info/licenses/third-party.txt
kparse report --format json broker-stall.pcap.zst >stall.json
# The filter loads libpcap, and xz loads libarchive.
kparse headers --filter tcp otel-traceparent.pcap.xz | grep -c traceparent
python - <<'PYTHON'
import json, kparse
incidents = kparse.report("broker-stall.pcap.zst")["incidents"]
assert incidents and incidents == json.load(open("stall.json"))["incidents"]
assert kparse.report("otel-traceparent.pcap.xz", filter="tcp").table("topics")
PYTHON
END
# The loader needs /proc to find the command's libraries. The mount ends with its namespace.
unshare --mount --mount-proc="$root/proc" chroot "$root" env -i PATH=/usr/sbin:/usr/bin bash -e -o pipefail /check.sh
