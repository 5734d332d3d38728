# SPDX-License-Identifier: MIT
"""demo_screen.py KPARSE: the demo starts with records, and ends with one screen about the sample or a report."""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def demo(folder, *captures):
    command = ["tools/demo-report.sh", Path(sys.argv[1]).resolve(), folder, *captures]
    text = subprocess.check_output(command, cwd=ROOT, encoding="utf-8")
    return text.replace(str(command[1]), "build/release/bin/kparse")


def first_records(*captures, **settings):
    return subprocess.check_output(["tools/demo-records.sh", *captures], cwd=ROOT, encoding="utf-8", **settings)


assert "tshark is not installed" in first_records(env={"PATH": "/nonexistent"})
start = first_records()
if not shutil.which("tshark"):
    print("skipped: the first records, because tshark is not installed")
elif "AppArmor" in start:
    print("skipped: the first records, because AppArmor confines tshark")
else:
    assert re.search(r"Header traceparent: 00-[0-9a-f]{32}-", start) and "needs no build" in start, start
    assert start.count("Value: ") == 3 and "orders.g1-0@0" in start and "@?" not in start, start
    readme = (ROOT / "README.md").read_text("utf-8").splitlines()[:24]
    assert all(line.strip() in readme for line in start.splitlines()[-2:]), start
    assert first_records("samples/captures/plaintext-to-tls-port.pcap", "samples/incidents").count("Value: ") == 3
    assert "found none" in first_records("samples/captures/plaintext-to-tls-port.pcap")
    assert "tshark failed on README.md" in first_records("README.md")

with tempfile.TemporaryDirectory() as name:
    screen = demo(name)
    assert sum(max(len(line) - 1, 0) // 80 + 1 for line in screen.splitlines()) <= 23, screen
    assert re.search(r"no-response .*\n.* to broker 2\b", screen), screen
    assert len(re.findall(r"traceparent=00-[0-9a-f]{32}-", screen)) == 3, screen
    assert ("docs/wireshark-lua.md" if sys.platform == "darwin" else "tools/install-plugin.sh") in screen, screen
    for report in Path(name, "report.txt"), Path(name, "report.html"):
        assert str(report) in screen and "no-response" in report.read_text("utf-8"), report

    own = demo(name, "samples/captures/java-4.3-headers-lz4.pcap")
    assert Path(name, "report.txt").read_text("utf-8") in own and "no-response" not in own, own
