# SPDX-License-Identifier: MIT
from reading.lines import Span, always, joined


def spans(capture):
    # `dump` hides the tokens, so the client stands for its user.
    for x in capture.requests("SaslHandshake", "SaslAuthenticate"):
        c = x.connection
        for code in x.errors:
            yield Span((x.client, code), x.response.end, x.response.end)
        if not x.errors and x is c.exchanges[-1] and c.close and c.close.source == c.server:
            bare_tokens = x.api == "SaslHandshake" and x.version == 0
            unanswered = [s for s in c.segments if s.size][-1].source == c.client
            if unanswered and (bare_tokens or x.api == "SaslAuthenticate"):
                yield Span((x.client, None), c.close.time, c.close.time)


def lines(capture):
    return joined(spans(capture), 60, always)
