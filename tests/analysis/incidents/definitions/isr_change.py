# SPDX-License-Identifier: MIT
from reading.lines import Span, joined, never


def spans(capture):
    for x in capture.requests("AlterPartition"):
        for _, p in capture.partitions(x.request.body.get("topics")):
            replicas = frozenset(p.get("newIsr") or (r["brokerId"] for r in p["newIsrWithEpochs"]))
            yield Span((x.request.body["brokerId"], replicas), x.request.end, x.request.end)


def lines(capture):
    return joined(spans(capture), 5, never)
