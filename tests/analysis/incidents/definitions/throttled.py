# SPDX-License-Identifier: MIT
from reading.lines import Span, joined


def lines(capture):
    # `dump` hides the tokens, so the client id stands for its user.
    throttled = (x for x in capture.answered() if x.throttle > 0 and not x.response.is_cut)
    spans = (Span(x.client_id, x.response.end, x.response.end, x.throttle) for x in throttled)
    return joined(spans, 35, lambda chain: sum(s.value for s in chain) >= 0.2)
