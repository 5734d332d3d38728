# SPDX-License-Identifier: MIT
from reading.lines import Span, joined, length
from reading.requests import syn_of
from reading.tcp import RST, SYN


def attempts(capture):
    for c in filter(syn_of, capture.connections):
        reply = next((s for s in c.segments if s.source == c.server), None)
        syns = [s.time for s in c.segments if s.flags & SYN and s.source == c.client]
        syns = [time for time in syns if not reply or time <= reply.time]
        if reply and reply.flags & RST:
            yield Span((c.server, "reset"), syns[0], reply.time)
        elif len(syns) > 1:
            yield Span((c.server, "repeated"), syns[0], syns[-1])


def failure(chain):
    return len(chain) >= 15 or (length(chain) >= 5 and (len(chain) >= 3 or chain[0].key[1] != "reset"))


def lines(capture):
    return joined(attempts(capture), 11, failure)
