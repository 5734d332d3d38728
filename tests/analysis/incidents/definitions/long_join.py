# SPDX-License-Identifier: MIT
from reading.lines import Span, joined
from reading.requests import turns


def lines(capture):
    joins = ((x, start, end) for x, start, end in turns(capture) if x.api in ("JoinGroup", "SyncGroup"))
    return joined((Span(x.request.body["groupId"], a, b, b - a >= 10) for x, a, b in joins if b - a >= 5), 3)
