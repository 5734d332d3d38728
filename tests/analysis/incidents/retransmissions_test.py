#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""KP-RETRANS and the kind `retransmissions` agree on which retransmissions are losses."""

import subprocess

from kit.incident_run import Run

from kit.packets import Packet, read_pcap, write_pcap  # isort: skip

run = Run()
capture = run.folder / "capture.pcap"
steps = [{"request": "Metadata", "version": 4, "answer": {}}] * 12 + [{"pause": "500ms"}]
crafted = run.craft("repeated", {"trouble": {"retransmit": 1}, "pause": "300ms", "steps": steps})
subprocess.run(["editcap", "-F", "pcap", crafted, capture], check=True)
link, packets = read_pcap(capture)
start = packets[0].time_ns

# After 200 ms, the sender's timer has expired. After 40 ms, a probe has only crossed the acknowledgement.
for speed, severity, causes in ((1, "notice", ["retransmissions"]), (5, "info", [])):
    write_pcap(capture, link, [Packet(start + (p.time_ns - start) // speed, p.data, len(p.data)) for p in packets])
    report = run.json("report", capture)
    found = {finding["severity"] for finding in report["findings"] if finding["rule"] == "KP-RETRANS"}
    run.equal(f"after {200 // speed} ms: the finding", found, {severity})
    run.equal(f"after {200 // speed} ms: the incidents", [i["cause"] for i in report["incidents"]], causes)
run.finish()
