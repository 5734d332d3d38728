# SPDX-License-Identifier: MIT
"""Estimates for TLS connections that are not decrypted. The definitions give no sizes, so the limits are guesses."""

from functools import lru_cache
from statistics import median
from typing import NamedTuple

SHORTEST_LONG_POLL = 0.4


class Wait(NamedTuple):
    first: float  # The client's first record since the previous reply.
    last: float
    end: float  # The reply, or the end of the connection.
    answered: bool


class Estimate(NamedTuple):
    connection: object
    waits: list
    is_producer: bool
    long_poll: float  # Zero unless the client is a consumer.


def waits_of(capture, c):
    sent = []
    for s in sorted(c.sent(c.client) + c.sent(c.server), key=lambda s: s.time):
        if s.source == c.client:
            sent.append(s.time)
        elif sent:
            yield Wait(sent[0], sent[-1], s.time, True)
            sent = []
    if sent:
        yield Wait(sent[0], sent[-1], capture.end_of(c), False)


@lru_cache(1)
def estimates(capture):
    """A producer sends much more than it gets. A consumer does not, and often waits for its replies."""
    result = []
    for c in capture.connections:
        if c.exchanges or not any(s.head[:3] == b"\x17\3\3" for s in c.segments):
            continue
        up, down = (sum(s.size for s in c.sent(side)) for side in (c.client, c.server))
        waits, is_producer = list(waits_of(capture, c)), up > 2 * down and len(c.sent(c.server)) >= 10
        polls = [w.end - w.last for w in waits if w.end - w.last >= SHORTEST_LONG_POLL]
        is_consumer = not is_producer and len(waits) >= 5 and 3 * len(polls) >= len(waits)
        result.append(Estimate(c, waits, is_producer, median(polls) if is_consumer else 0))
    return result
