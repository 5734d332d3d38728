#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A client that keeps getting an error code is one incident that names both, unless the code is a protocol step."""

import re

from kit.incident_run import TESTS, Run
from traffic import Traffic, every

STEPS = {
    "NONE",
    "REBALANCE_IN_PROGRESS",
    "DUPLICATE_SEQUENCE_NUMBER",
    "OPERATION_NOT_ATTEMPTED",
    "MEMBER_ID_REQUIRED",
    "ELECTION_NOT_NEEDED",
    "NEW_LEADER_ELECTED",
    "OFFSET_MOVED_TO_TIERED_STORAGE",
    "TOPIC_ALREADY_EXISTS",
    "CONCURRENT_TRANSACTIONS",
    "FETCH_SESSION_ID_NOT_FOUND",
    "INVALID_FETCH_SESSION_EPOCH",
    "UNSTABLE_OFFSET_COMMIT",
    "STALE_MEMBER_EPOCH",
}
REQUESTS = {
    "Produce": lambda link, at, code: link.produce(at, error=code),
    "Heartbeat": lambda link, at, code: link.heartbeat(at, "readers", code),
}

run = Run()
codes = re.findall(r"^ +(-?\d+) +([A-Z_]+)", (TESTS.parent / "libkparse/schema/errors.k").read_text(), re.MULTILINE)
run.expect("Kafka's error codes", len(codes) > 130)
for code, name in [*codes, ("999", "999")]:
    for api, send in REQUESTS.items():
        traffic = Traffic()
        victim, bystander = traffic.link("victim"), traffic.link("bystander", "172.16.1.2")
        for at in every(1, 1, 20):
            send(victim, at, int(code))
            send(bystander, at, 0)
        found = run.incidents(traffic.write(run.folder / "errors.pcap"))
        named = [(i["affected"], name in i["summary"]) for i in found]
        run.equal(f"{name} for {api}", named, [] if name in STEPS else [(["victim"], True)])
run.finish()
