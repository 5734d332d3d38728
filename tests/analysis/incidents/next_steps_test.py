#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A cause comes before its effects, and an incident's next step fits its findings and its client."""

from kit.incident_run import TESTS, Run
from traffic import Traffic, every

run = Run()
STORAGE_ERROR = 56


def with_storage_error(error_at):
    """A burst of storage errors, and a consumer of two brokers that stops at second 20."""
    traffic = Traffic()
    writer = traffic.link("writer", "172.16.1.9", broker=2)
    for at in every(0.05, error_at, error_at + 1):
        writer.produce(at, error=STORAGE_ERROR, topic="other")
    link, coordinator = traffic.link(), traffic.link()
    traffic.link(broker=2).fetch(19, 0, 1, topic="other")
    for at in every(1, 1, 60):
        coordinator.heartbeat(at + 0.1, "readers")
        if at <= 20:
            link.fetch(at, 10 * at, 10 * at + 10)
    return run.incidents(traffic.write(run.folder / "traffic.pcap"))


cause, effect = with_storage_error(21)
run.equal(
    "the broker's report comes first", (cause["cause"], effect["cause"]), ("requests-refused", "consumer-stopped")
)
run.equal("the consumer is not blamed", (effect["culprit"], effect["confidence"]), ({}, "low"))
first = with_storage_error(50)[0]
run.equal("a later error excuses nothing", (first["cause"], first["culprit"]["clientId"]), ("consumer-stopped", "app"))


def incident(name, cause):
    found = run.json("report", TESTS / "data/captures/advice" / f"{name}.pcap.zst")["incidents"]
    return next(i for i in found if i["cause"] == cause)


step = incident("librdkafka-setting-a", "request-storm")["next"]
run.expect("librdkafka's name of the setting", "fetch.wait.max.ms" in step and "fetch.max.wait.ms" not in step, step)
step = incident("find-hanging-a", "open-transaction")["next"]
run.expect("a transaction that its coordinator knows", "forceTerminateTransaction" in step, step)
found = incident("too-new-a", "connections-rejected")
run.expect("the finding knows more", "v0 to v7" in found["summary"] and "SASL" not in found["next"], found)
found = incident("commit-from-outside", "requests-refused")
run.expect("a commit without a member", "generation -1" in found["summary"] and "group.id" in found["next"], found)
found = incident("commit-one-short", "consumer-stopped")
run.expect("a notice that knows the reason", "KP-COMMIT-SHORT" in found["summary"], found)
found = incident("null-key", "requests-refused")
run.expect("the broker's message", "without key" in found["summary"] and "encoder" not in found["next"], found)
run.finish()
