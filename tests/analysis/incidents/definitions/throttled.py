# SPDX-License-Identifier: MIT
from reading.lines import Span, joined


def lines(capture):
    spans = [
        Span(x.client_id, x.response.end, x.response.end, x.throttle) for x in capture.answered() if x.throttle > 0
    ]
    return joined(spans, 35, lambda chain: sum(s.value for s in chain) >= 0.2)
