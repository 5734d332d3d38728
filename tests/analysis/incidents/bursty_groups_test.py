#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Ten minutes of 2,000 bursty groups, with brokers at different distances, have no failure.

Their events exceed the limit of lines, and must not displace a shorter failure.
"""

import random

from kit.incident_run import Run, brief
from traffic import Traffic

ROUND_TRIPS = {1: 0.0003, 2: 0.002, 3: 0.035, 4: 0.08, 5: 0.14, 6: 0.24}
LENGTH = 600
LAST_BURST = 440  # A burst that the end of the capture cuts off looks like a slow group.
SLOW_FROM = 560


def add_group(traffic, number, keeps_up=True):
    """Its topic gets bursts at up to three times the consumer's speed, and then leaves it time to catch up."""
    dice, name = random.Random(number), f"group-{number}"
    host = f"172.17.{number % 4}.{1 + number % 50}"
    leader, coordinator = dice.randint(1, 6), dice.randint(1, 6)
    writer, reader, member = (
        traffic.link(f"{role}-{number}", host, broker, ROUND_TRIPS[broker], dice.random())
        for role, broker in (("writer", leader), ("reader", leader), ("reader", coordinator))
    )
    speed, interval, commit_every = dice.choice((20, 200, 5000)), dice.uniform(3, 5), dice.choice((1, 2, 8))
    position = end = dice.randrange(10**6)
    at, burst, rate, step = 2 + dice.random(), (0, 0), 0, 0
    while at < LENGTH:
        if at > burst[1] and position == end:
            begin = at + dice.expovariate(1 / 60)
            burst, rate = (begin, begin + dice.uniform(1, 40)), speed * dice.uniform(0.2, 3)
        is_slow = not keeps_up and at > SLOW_FROM
        if is_slow or (burst[0] <= at <= burst[1] and burst[0] < LAST_BURST):
            end += round((2 * speed if is_slow else rate) * interval)
            writer.produce(at - 0.7, end - 1, topic=name, took=min(0.4, dice.lognormvariate(-5, 1.2)))
        count = min(end - position, round(speed * interval))
        reader.fetch(at, position, end, count, topic=name, wait=2500)
        if step % commit_every == 0:
            member.commit(at, name, position, topic=name)
        if step % 3 == 0:
            member.heartbeat(at + 0.5, name)
        position, at, step = position + count, at + interval, step + 1


run, traffic = Run(), Traffic()
for number in range(2000):
    add_group(traffic, number)
found = run.incidents(traffic.write(run.folder / "bursty.pcap"))
run.equal("healthy groups", brief(found[:3]), [])
add_group(traffic, 2000, keeps_up=False)
found = run.incidents(traffic.write(run.folder / "bursty.pcap"))
named = {i["subject"].get("topic") for i in found}
run.equal("one slow group among them", named, {"group-2000"})
run.finish()
