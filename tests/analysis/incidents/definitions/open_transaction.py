# SPDX-License-Identifier: MIT
from reading.lines import Span, joined


def pauses(capture):
    written, ended = {}, set()
    for x in capture.requests("Produce", "EndTxn", "InitProducerId"):
        if not (name := x.request.body.get("transactionalId")):
            continue
        if x.api == "Produce":
            if x.response and not x.errors:
                written[name] = max(x, written.get(name, x), key=lambda write: write.response.end)
            continue
        if write := written.pop(name, None):
            yield write, x.request.end
        if x.api == "EndTxn":
            ended.add(name)
    yield from ((write, capture.end) for name, write in written.items() if name in ended)


def lines(capture):
    times = ((x.client, x.response.end, end) for x, end in pauses(capture))
    return joined((Span(client, a, b, b - a >= 15) for client, a, b in times if b - a >= 5), 15)
