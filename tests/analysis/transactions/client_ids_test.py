#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A library's default client id never joins two hosts, and every command knows the same default ids."""

import re

from kit import craft_steps
from kit.incident_run import Run
from steps import connection, fetch, script

run = Run()
HOSTS = "10.0.0.1", "10.0.0.2"


# One host's partition has its last stable offset at 5 for 30 s. The other host reads another topic, and keeps up.
held = [fetch(n + 1, 5, [], 10 + n, stable=5, took="500ms") for n in range(30)]
plain = {"records": [{"value": "a"}]}
free = [fetch(n + 1, n, [{**plain, "baseOffset": n}], n + 1, topic="other") for n in range(30)]
capture = run.craft("held", script(connection("rdkafka", held, HOSTS[0]), connection("rdkafka", free, HOSTS[1])))
behind = [r["address"] for r in run.json("report", "--no-lint", capture)["readers"] if r["behindMs"]]
run.equal("behind an open transaction", behind, [HOSTS[0]])


def treatment(client_id):
    """How the line about refused writes names the clients, and whether lint calls the id a default."""
    steps = [craft_steps.produce(n + 1, "t", error=29) for n in range(5)]
    capture = run.craft(client_id, script(*(connection(client_id, steps, host) for host in HOSTS)))
    findings = run.run("lint", "--select", "KP-CLIENTID-DEFAULT", capture).stdout
    return re.findall(rf"{client_id}\S*", run.incidents(capture)[0]["summary"]), "KP-CLIENTID-DEFAULT" in findings


for default in "sarama", "rskafka", "pykafka", "kafka-node-client":
    run.equal(default, treatment(default), ([f"{default}@{host}" for host in HOSTS], True))
run.equal("an id that the application chose", treatment("billing"), (["billing"], False))

run.finish()
