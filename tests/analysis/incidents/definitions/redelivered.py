# SPDX-License-Identifier: MIT
from reading.lines import Span, joined


def spans(capture):
    for x in capture.answered("ShareFetch"):
        for _, p in capture.partitions(x.response.body.get("responses")):
            for acquired in p["acquiredRecords"]:
                if acquired["deliveryCount"] > 1:
                    yield Span(
                        x.request.body["groupId"], x.response.end, x.response.end, acquired["deliveryCount"] >= 4
                    )


def lines(capture):
    return joined(spans(capture), 35)
