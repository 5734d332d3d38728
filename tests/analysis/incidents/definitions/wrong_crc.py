# SPDX-License-Identifier: MIT
from reading.lines import Line, grouped
from reading.requests import batches


def damaged(capture):
    for x in capture.requests("Produce", "Fetch", "ShareFetch"):
        message, topics = (x.request, "topicData") if x.api == "Produce" else (x.response, "responses")
        for (topic, _), p in capture.partitions(message and message.body.get(topics)):
            if any(b.get("crcValid") is False for b in batches(p)):
                yield (x.client_id, x.api, topic), message.end


def lines(capture):
    for found in grouped(damaged(capture), lambda item: item[0]).values():
        yield Line(found[0][1], found[:5][-1][1], True)
