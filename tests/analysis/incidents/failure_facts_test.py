#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Findings explain failures with what the capture shows, and claim no cause without it."""

from kit.incident_run import Run

run = Run()


def check(name, connections, *, said=(), unsaid=()):
    capture = run.craft(name, {"clientId": "app", "connections": connections})
    text = " ".join(f["message"] for f in run.json("lint", "--fail-on", "never", capture)["findings"])
    run.expect(name, all(s in text for s in said) and not any(s in text for s in unsaid), text)


def request(api, version, body=None, **more):
    return {"request": api, "version": version, "body": body or {}, **more}


def produce(size=1, version=7, error=None, **more):
    batch = {"timestamp": 1767225600000, "records": [{"value": {"text": "x", "times": size}}]}
    body = {"acks": -1, "timeoutMs": 1500, "topicData": [{"name": "t", "partitionData": [{"records": [batch]}]}]}
    if error is not None:
        more["answer"] = {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error}]}]}
    return request("Produce", version, body, **more)


def closes(steps, by="server", apart=20):
    return [{"begin": f"{apart * n}s", "closedBy": by, "steps": [METADATA, *steps(n)]} for n in range(4)]


def poll(seconds, correlation_id=2):
    fetch = request("Fetch", 4, {"replicaId": -1, "maxWaitMs": 8000, "minBytes": 1}, correlationId=correlation_id)
    return [fetch, {"pause": f"{seconds}s"}]


def session(seconds):
    login = request("SaslAuthenticate", 1, answer={"sessionLifetimeMs": 10000})
    return [login, METADATA, request("Metadata", 4, pause=f"{seconds}s")]


METADATA = request("Metadata", 4, answer={})
check("too large", closes(lambda _: [produce(100_000)]), said=["had 100,1", "socket.request.max"], unsaid=["SASL"])
check(
    "a larger one succeeds", closes(lambda _: [produce(110_000, error=0), produce(100_000)]), unsaid=["size", "large"]
)
check("idle timeout", closes(lambda _: poll(6)), said=["6 s after the last byte", "wait for 8 s"])
check("one outlier", closes(lambda n: poll(6 if n else 2)), said=["In 3 of 4 cases"])
check("irregular closes", closes(lambda n: poll(2 + n)), unsaid=["idle"])
check("a broker stops", closes(lambda _: poll(6), apart=0), unsaid=["idle"])
check("seen from the broker", closes(lambda n: poll(6, 2 + 2 * n), "client"), said=["the client's", "idle timeout"])
check("a job exits during its poll", closes(lambda _: poll(6), "client"), unsaid=["closed"])
check("expired session", closes(lambda n: session(11 + n)), said=["lifetime of 10 s", "11 s to 14 s"])
old_login = [request("SaslAuthenticate", 0, answer={}), *session(11)[1:]]
check("no lifetime was given", closes(lambda _: old_login), said=["open for 11 s", "connections.max.reauth.ms"])
check("valid session", closes(lambda n: session(5 + n)), unsaid=["SASL"])
check("an unsupported version is never written", closes(lambda _: [produce(version=2)]), unsaid=["produced the same"])
timeouts = [produce(n, error=7, took="1500ms") for n in range(1, 6)]
check("timeout", [{"steps": timeouts}], said=["failed after 1.5 s, with a timeout of 1.5 s and acks=-1"])
early = [produce(n, error=7, pause="1s") for n in range(1, 6)]
check("early timeout", [{"steps": early}], said=["had not passed"], unsaid=["follower"])


def transaction(seconds, epoch=3, between=()):
    """With KIP-890, it begins at a leader, which is not its coordinator."""
    name = {"transactionalId": "tx"}
    init = request(
        "InitProducerId", 4, name | {"transactionTimeoutMs": 4000}, answer={"producerId": 9, "producerEpoch": 3}
    )
    body = name | {"producerId": 9, "producerEpoch": epoch, "committed": True}
    end = request("EndTxn", 3, body, answer={"errorCode": 90}, at=f"{10 + seconds}s")
    write = produce(error=0, at="10s")
    write["body"] |= name
    leaders = [{"server": f"10.0.0.{n}:9092", "steps": [write, *between]} for n in (2, 3)]
    return [{"steps": [init, end]}, *leaders]


check("long transaction", transaction(7), said=["open for 7 s, but its timeout is 4 s"], unsaid=["nother producer"])
check("short transaction", transaction(1), said=["another producer"], unsaid=["Commit sooner"])
check("a gap may hide a commit", transaction(7, between=[{"gap": 50}, METADATA, METADATA]), unsaid=["open for"])
check("wrong epoch", transaction(7, epoch=2), said=["id 9 and epoch 2", "given id 9 and epoch 3"])
zero = request(
    "InitProducerId", 4, {"transactionalId": "tx", "producerId": 0, "producerEpoch": 0}, answer={"errorCode": 90}
)
check("new producer", [{"steps": [zero]}], said=["producer id 0 and epoch 0", "must send -1"])
join = request("JoinGroup", 5, {"groupId": "g"}, answer={"generationId": 5, "memberId": "m"})
beat = request(
    "Heartbeat", 3, {"groupId": "g", "memberId": "m", "generationId": 4}, answer={"errorCode": 22}, pause="2s"
)
check("wrong generation", [{"steps": [join, *[beat] * 6]}], said=["generation 4, and the member had last been given 5"])
run.finish()
