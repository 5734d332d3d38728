#!/bin/bash
# SPDX-License-Identifier: MIT
# install.sh [FOLDER]: builds a wheel from the last commit, and uses it in a new virtual environment.
# The wheel and the environment stay in FOLDER if one is given.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
git -C "$root" rev-parse HEAD >/dev/null || { echo "skipped: this is not a git checkout"; exit 77; }
work=${1:-$(mktemp -d)}
[ $# -gt 0 ] || trap 'rm -rf "$work"' EXIT
mkdir -p "$work"
cd "$work"

python3 -m venv --clear venv
venv/bin/pip wheel --no-deps --wheel-dir . "git+file://$root"
venv/bin/pip install ./kparse-*.whl
cp "$root/samples/captures/java-4.3-headers-lz4.pcap" a.pcap
venv/bin/kparse report --format json a.pcap >report.json
venv/bin/kparse-distributed --help >/dev/null
venv/bin/python - <<'END'
import importlib.metadata, json, pathlib, kparse

report = kparse.report("a.pcap")
assert report == json.load(open("report.json"))
assert sum(1 for _ in kparse.records("a.pcap")) == report["seen"]["records"] > 0
assert kparse.__version__ == importlib.metadata.version("kparse")
assert {"py.typed", "_native.pyi"} <= {path.name for path in pathlib.Path(kparse.__file__).parent.iterdir()}
END
echo "the wheel works"
