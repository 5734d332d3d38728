# SPDX-License-Identifier: MIT
from reading.capture import error_codes
from reading.lines import Line, Span, bounds, chains, length
from reading.requests import record_count

STEPS = {27, 36, 46, 55, 70, 71, 79, 84, 88, 108, 109, 113}
RETRIED = {3, 5, 6, 9, 11, 13, 14, 15, 16, 22, 25, 41, 52, 59, 74, 75, 77, 78, 85, 94, 98, 99}
RETRIED |= {100, 102, 103, 106, 107, 110, 117, 122, 123, 124, 129}
# The APIs in which a code counts differently.
STEPS_IN = {(54, "DescribeAcls"), (35, "ApiVersions"), (35, "ConsumerGroupDescribe")}
RETRIED_IN = {(69, f"{name}Describe") for name in ("ConsumerGroup", "ShareGroup", "StreamsGroup")}
RETRIED_IN |= {(69, "DescribeGroups"), (1, "OffsetForLeaderEpoch"), (91, "DescribeUserScramCredentials")}
FINAL_IN = {(3, "DeleteTopics"), (3, "CreatePartitions"), (3, "DescribeConfigs"), (22, "TxnOffsetCommit")}
FINAL_IN |= {(25, "TxnOffsetCommit"), (59, "AddPartitionsToTxn"), (59, "AddOffsetsToTxn"), (59, "EndTxn")}
NOT_LEADER, MESSAGE_TOO_LARGE, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS = 6, 10, 51, {19, 20}


def retried(capture, x, code):
    if code == MESSAGE_TOO_LARGE:
        sent = dict(capture.partitions(x.request.body.get("topicData")))
        refused = (key for key, p in capture.partitions(x.response.body.get("responses")) if p["errorCode"] == code)
        return all(record_count(sent.get(key, {})) > 1 for key in refused)
    return (code in RETRIED or (code, x.api) in RETRIED_IN) and (code, x.api) not in FINAL_IN


def subjects(capture, x, code):
    """The topics for which a response has this code, or else its group."""
    body = x.response.body
    topics = body.get("responses") or body.get("topics") or ()
    names = {t.get("name") or t.get("topic") or t.get("topicId") for t in topics if code in error_codes(t)}
    return {capture.topic_names.get(name, name) for name in names} or {x.request.body.get("groupId")}


def spans(capture):
    concurrent = []
    for x in capture.answered():
        for code in x.errors - STEPS - NOT_ENOUGH_REPLICAS:
            time, targets = x.response.end, [(x.client, x.server, name) for name in subjects(capture, x, code)]
            if code == CONCURRENT_TRANSACTIONS:
                concurrent.append(Span(x.connection, time, time, targets))
            elif (code, x.api) not in STEPS_IN and not x.api.startswith("Sasl"):
                yield Span((code, retried(capture, x, code)), time, time, targets)
    # This code is a step until retries have got it for a second.
    for chain in chains(concurrent, 0.2):
        yield from (s._replace(key=(CONCURRENT_TRANSACTIONS, True)) for s in chain if length(chain) >= 1)


def lines(capture):
    for chain in chains(spans(capture), 12):
        _, is_retried = chain[0].key
        if not is_retried:
            yield Line(*bounds(chain), True)
        elif length(chain) >= 1:
            of_one_client = chains((s._replace(key=target) for s in chain for target in s.value), 12)
            counted = of_one_client if chain[0].key[0] == NOT_LEADER else [chain]
            yield Line(*bounds(chain), any(len(own) >= 10 and length(own) >= 5 for own in counted))
