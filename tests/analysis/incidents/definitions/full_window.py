# SPDX-License-Identifier: MIT
from reading.lines import Span, bounds, chains, grouped, joined, length
from reading.tcp import host_of, zero_windows


def spans(capture):
    times = [
        Span((host_of(c.client), c.server, side == c.server), *time)
        for c in capture.connections
        for side, _ in c.directions()
        for time in zero_windows(c, side, capture.end_of(c))
    ]
    for chain in chains(times, 5):
        host, server, is_servers = chain[0].key
        if (total := sum(map(length, chains(chain, 0)))) >= 2:
            yield Span(server if is_servers else host, *bounds(chain), (chain[0].key, total))


def failure(chain):
    return any(sum(s.value[1] for s in own) >= 10 for own in grouped(chain, lambda s: s.value[0]).values())


def lines(capture):
    return joined(spans(capture), 5, failure)
