#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A finding's advice and severity fit the API, the client's library and the broker."""

from kit.incident_run import Run

run = Run()


def step(api, version, body, answer):
    return {"request": api, "version": version, "body": body, "answer": answer}


def hello(software="demo", produce=9):
    body = {"clientSoftwareName": software, "clientSoftwareVersion": "1"}
    return step("ApiVersions", 3, body, {"apiKeys": [{"apiKey": 0, "minVersion": 0, "maxVersion": produce}]})


def finding(*steps, rules="KP-ERR-*"):
    capture = run.craft("traffic", {"clientId": "app", "steps": steps})
    return run.json("lint", "--select", rules, capture)["findings"][0]


def says(found, wanted, unwanted="\n"):
    run.expect(wanted, wanted in found["message"] and unwanted not in found["message"], found["message"])


# The operations are those that KafkaApis authorizes.
denied = [{"groupId": "g", "errorCode": 30}]
says(finding(step("DeleteGroups", 2, {"groupsNames": ["g"]}, {"results": denied})), "DELETE on", "READ")
says(finding(step("DescribeGroups", 5, {"groups": ["g"]}, {"groups": denied})), "DESCRIBE on", "READ")
says(finding(step("Heartbeat", 4, {"groupId": "g"}, {"errorCode": 30})), "READ on", "DESCRIBE")

# AbstractHeartbeatRequestManager ignores GROUP_ID_NOT_FOUND only after it has left.
for api in "ConsumerGroupHeartbeat", "ShareGroupHeartbeat":
    for epoch, severity in (0, "error"), (4, "error"), (-1, "info"):
        heartbeat = step(api, 1, {"groupId": "g", "memberId": "m", "memberEpoch": epoch}, {"errorCode": 69})
        run.equal(f"{api} with epoch {epoch}", finding(heartbeat)["severity"], severity)

# KIP-679 came with Kafka 2.8, as did Produce v9.
refused = step("InitProducerId", 1, {"transactionalId": None}, {"errorCode": 31})
says(finding(refused), "Before Kafka 2.8")
says(finding(hello(produce=8), refused), "Before Kafka 2.8")
says(finding(hello(produce=9), refused), "on the cluster.", "Before")
# The versions of another product say nothing about Kafka's releases.
redpanda = step("Metadata", 4, {}, {"clusterId": "redpanda.5c1f0a"})
says(finding(hello(produce=9), redpanda, refused), "Before Kafka 2.8")


def late_acknowledgement(group="g", message=None):
    return step("ShareAcknowledge", 1, {"groupId": group, "memberId": "m"}, {"errorCode": 121, "errorMessage": message})


says(finding(hello("apache-kafka-java"), late_acknowledgement()), "lower max.poll.records or")
says(finding(hello("confluent-kafka-go"), late_acknowledgement()), "between polls or", "max.poll.records")
says(finding(hello("sarama"), late_acknowledgement()), "between polls (max.poll.records in Java)")
found = finding(hello("librdkafka"), late_acknowledgement("buffer.memory", 'See "x" and max.request.size.'))
for text in "group buffer.memory", "and max.request.size.", "between polls or":
    says(found, text)
says(finding(hello("librdkafka"), late_acknowledgement(message='a " buffer.memory')), "buffer.memory")
advice = " ".join(rule["fix"] for rule in run.json("rules")["rules"])
for text in "fetch.max.wait.ms (fetch.wait.max.ms in librdkafka)", "=none (auto.offset.reset=error in librdkafka)":
    run.expect(text, text in advice)

says(finding(step("ShareFetch", 1, {}, {"errorCode": 122}), rules="KP-SESSION-ERR"), "its connection", "cache.slots")


def metadata(cluster, *leaders):
    topics = [{"name": "orders", "partitions": [{"partitionIndex": 0, "leaderId": leader}]} for leader in leaders]
    answer = {"clusterId": cluster, "brokers": [{"nodeId": 1, "host": "one", "port": 9092}], "topics": topics}
    return step("Metadata", 7, {"topics": [{"name": "orders"}] * len(leaders)}, answer)


skipped = step(
    "Fetch",
    11,
    {"replicaId": -1, "topics": [{"topic": "orders", "partitions": [{"partition": 0}]}]},
    {"responses": [{"topic": "orders", "partitions": [{"partitionIndex": 0, "highWatermark": -1}]}]},
)
for cluster, severity in ("redpanda.1234", "info"), ("1234", "error"):
    for leaders, more in ([2], []), ([-1], []), ([1, 1], []), ([1], [skipped]):
        found = finding(metadata(cluster, *leaders), *more, rules="KP-RESPONSE-IMPOSSIBLE")
        run.equal(found["message"], (found["severity"], "Redpanda" in found["message"]), (severity, severity == "info"))
run.finish()
