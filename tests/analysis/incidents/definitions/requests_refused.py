# SPDX-License-Identifier: MIT
from reading.lines import Line, Span, bounds, chains, length
from reading.requests import record_count

# The codes of KP-ERR-NORMAL and KP-ERR-RETRY, and the APIs in which a code has another class.
STEPS = {27, 46, 55, 70, 71, 79, 84, 108, 109}
STEPS_IN = {(54, "DescribeAcls"), (35, "ApiVersions"), (35, "ConsumerGroupDescribe")}
RETRIED = {3, 5, 6, 9, 11, 13, 14, 15, 16, 22, 25, 36, 41, 51, 52, 59, 74, 75, 77, 78, 85, 88, 94, 98, 99}
RETRIED |= {100, 102, 103, 106, 107, 110, 113, 117, 121, 122, 123, 124, 129}
RETRIED_IN = {(69, f"{name}Describe") for name in ("ConsumerGroup", "ShareGroup", "StreamsGroup")}
RETRIED_IN |= {(69, "DescribeGroups"), (1, "OffsetForLeaderEpoch"), (91, "DescribeUserScramCredentials")}
FINAL_IN = {(3, "DeleteTopics"), (3, "CreatePartitions"), (3, "DescribeConfigs"), (22, "TxnOffsetCommit")}
FINAL_IN |= {(25, "TxnOffsetCommit"), (59, "AddPartitionsToTxn"), (59, "AddOffsetsToTxn"), (59, "EndTxn")}
MESSAGE_TOO_LARGE, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS = 10, 51, {19, 20}


def retried(capture, x, code):
    if code == MESSAGE_TOO_LARGE:
        sent = dict(capture.partitions(x.request.body.get("topicData")))
        refused = (key for key, p in capture.partitions(x.response.body.get("responses")) if p["errorCode"] == code)
        return all(record_count(sent.get(key, {})) > 1 for key in refused)
    return (code in RETRIED or (code, x.api) in RETRIED_IN) and (code, x.api) not in FINAL_IN


def spans(capture):
    concurrent = []
    for x in capture.answered():
        for code in x.errors - STEPS - NOT_ENOUGH_REPLICAS:
            if code == CONCURRENT_TRANSACTIONS:
                concurrent.append(Span(x.connection, x.response.end, x.response.end))
            elif (code, x.api) not in STEPS_IN and not x.api.startswith("Sasl"):
                yield Span((code, retried(capture, x, code)), x.response.end, x.response.end, (x.client, x.server))
    # This code is a step until retries have got it for a second.
    for chain in chains(concurrent, 0.2):
        yield from (s._replace(key=(CONCURRENT_TRANSACTIONS, True)) for s in chain if length(chain) >= 1)


def lines(capture):
    for chain in chains(spans(capture), 12):
        _, is_retried = chain[0].key
        if not is_retried:
            yield Line(*bounds(chain), True)
        elif length(chain) >= 1:
            of_one_client = chains((s._replace(key=s.value) for s in chain), 12)
            yield Line(*bounds(chain), any(len(own) >= 10 and length(own) >= 5 for own in of_one_client))
