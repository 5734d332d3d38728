# SPDX-License-Identifier: MIT
from reading.lines import Line, Span, bounds, chains, length
from reading.requests import has_records

WORK = {"Produce", "ShareAcknowledge", "AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn"}
WORK |= {"WriteTxnMarkers", "InitProducerId"}


def spans(capture):
    for c in capture.connections:
        previous = None
        for number, x in enumerate(x for x in c.exchanges if x.response):
            fetch = x.api in ("Fetch", "ShareFetch")
            if x.api in WORK or (fetch and has_records(capture, x)):
                continue
            if number >= 20 and previous and x.response.end - previous <= (0.02 if fetch else 0.2):
                yield Span((x.host, x.api), x.response.end, x.response.end)
            previous = x.response.end


def lines(capture):
    for chain in chains(spans(capture), 2):
        if length(chain) >= 10 and len(chain) >= 15 * length(chain):
            yield Line(*bounds(chain), len(chain) >= 50 * length(chain))
