#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A symptom needs a link to its cause, a culprit needs evidence, and an error that a retry cured is no failure."""

from cluster import HOSTS, Cluster, duration, host_of
from kit.craft_steps import batch, connection
from kit.incident_run import Run
from traffic import every

run = Run()


def incidents(script):
    return run.incidents(run.craft("script", script))


def causes(found):
    return sorted(i["cause"] for i in found)


def symptoms(found):
    return " ".join(symptom for i in found for symptom in i["symptoms"])


def findings(*connections):
    return run.json("lint", run.craft("lint", {"connections": connections}))["findings"]


def errors(*connections):
    return sorted({f["rule"] for f in findings(*connections) if f["severity"] == "error"})


# Two faults that begin together. The ledger writes to broker 4, which loses packets.
found = incidents(Cluster(lossy=host_of(4), open_transaction=(1, 26)).script())
run.equal("waits of 200 ms do not keep a transaction open for 25 s", causes(found), ["open-transaction", "packet-loss"])


class WaitingLedger(Cluster):
    """The ledger's transaction stays open because broker 3, its coordinator, does not answer EndTxn."""

    def ledger(self):
        def write(time):
            step = self.produce("ledger", [(0, 2 * int(time), 1)], transactional_id="ledger-tx")
            return step, 0.003, (46 if int(time) == 20 else int(time) + 1) - time

        def commit(time):
            body = {"transactionalId": "ledger-tx", "producerId": 7, "committed": True}
            if time % 1 < 0.4:
                return None, 0, 0.45 - time % 1
            return {"request": "EndTxn", "version": 1, "body": body, "answer": {}}, 0.003, 1

        self.talk("ledger", HOSTS["ledger"], 4, write)
        self.talk("ledger", HOSTS["ledger"], 3, commit)


found = incidents(WaitingLedger(frozen=(20.2, 45), open_transaction=(20, 45)).script())
run.equal("a producer that waited for the frozen broker", causes(found), ["broker-stall"])
run.expect("its transaction is a symptom", "transaction" in symptoms(found), symptoms(found))


class CoordinatorCrash(Cluster):
    """Broker 3 is the coordinator of reader-b."""

    def talk(self, client_id, host, broker, exchange, away=()):
        is_member = client_id == "reader-b" and broker == 1
        super().talk(client_id, host, 3 if is_member else broker, exchange, away)


found = incidents(CoordinatorCrash(paused=(22, 60), stopped=(26, 60)).script())
run.equal("a consumer that stopped 4 s before the crash", causes(found), ["broker-down", "consumer-stopped"])
found = incidents(CoordinatorCrash(paused=(26, 60), stopped=(26, 60)).script())
run.equal("one that stopped with it", causes(found), ["broker-down"])


def produce(at, partition=0, count=1, offset=0, error=0, topic="t", acks=1, **more):
    data = [{"name": topic, "partitionData": [{"index": partition, "records": batch(count, **more)}]}]
    result = {"index": partition, "errorCode": error, "baseOffset": -1 if error else offset}
    answer = {"responses": [{"name": topic, "partitionResponses": [result]}]}
    body = {"acks": acks, "timeoutMs": 30000, "topicData": data}
    return {"at": duration(at), "request": "Produce", "version": 9, "body": body, "answer": answer}


def metadata(leaders=(1,) * 6):
    brokers = [{"nodeId": n, "host": f"10.0.0.{10 - n}", "port": 9092} for n in sorted(set(leaders))]
    partitions = [{"partitionIndex": p, "leaderId": leader} for p, leader in enumerate(leaders)]
    answer = {"brokers": brokers, "topics": [{"name": "t", "partitions": partitions}]}
    return {"request": "Metadata", "version": 9, "body": {"topics": [{"name": "t"}]}, "answer": answer}


def find_coordinator(at, error=0):
    answer = {"errorCode": error} if error else {"nodeId": 1, "host": "10.0.0.9", "port": 9092}
    return {"at": duration(at), "request": "FindCoordinator", "version": 2, "body": {"key": "g"}, "answer": answer}


def skewed(took=0.001):
    """Partition 0 gets 100 records a second. The others get at most 5, at a leader that takes so long for each."""
    first = [produce(at, 0, 20, 20 * n) for n, at in enumerate(every(0.2, 0.2, 30))]
    times = every(max(0.2, took + 0.001), 0.2, 30)
    others = [produce(at, 1 + n % 5, 1, n // 5) for n, at in enumerate(times)]
    return [
        connection("shop", [metadata((1, 2, 2, 2, 2, 2)), *first]),
        connection("shop", others, server="10.0.0.8:9092", took=duration(took)),
    ]


found = incidents({"connections": skewed()})
run.equal("a hot partition", [(i["cause"], i["culprit"]["partition"]) for i in found], [("hot-partition", 0)])
denied = connection("other", [find_coordinator(at, 30) for at in every(1, 0.5, 30.5)], client="10.0.0.2:5000")
found = incidents({"connections": [*skewed(), denied]})
run.equal("another client's errors do not hide it", (len(found), "hot-partition" in causes(found)), (2, True))
found = incidents({"connections": skewed(1.999)})
run.expect("the other partitions' leader is slow", found and "hot-partition" not in causes(found), causes(found))


def closed_after_writes(acks):
    """The broker closes each connection at once after a write, at ages that have no pattern."""
    connections = []
    for n, count in enumerate((3, 17, 8, 24, 5, 12)):
        steps = [metadata(), *(produce(6 * n + 0.2 * (1 + i), acks=acks) for i in range(count))]
        del steps[-1]["answer"]
        connections.append(connection("shop", steps, begin=f"{6 * n}s", close="fin", closedBy="server"))
    (incident,) = incidents({"connections": connections})
    return incident


incident = closed_after_writes(0)
run.expect("what the closes have in common", "followed a write with acks=0" in incident["summary"], incident)
run.expect("no reason is claimed", "refused" not in incident["summary"] + incident["next"], incident)
run.equal("only the broker knows", incident["confidence"], "low")
run.expect("with acks=1 it could have answered", "acks=0" not in closed_after_writes(1)["summary"])


def election(attempts, interval, served=True):
    """The named coordinator answers NOT_COORDINATOR (16) so many times."""
    steps = []
    for n in range(attempts + served):
        answer = {"errorCode": 16 if n < attempts else 0}
        body = {"groupId": "g", "memberId": "m", "generationId": 1}
        steps.append(find_coordinator(n * interval))
        steps.append({"request": "Heartbeat", "version": 3, "body": body, "answer": answer})
    return connection("reader", steps)


run.equal("a coordinator after 0.7 s", errors(election(7, 0.1)), [])
run.equal("after 14 s", errors(election(7, 2)), ["KP-COORD-LOOP"])
run.equal("never", errors(election(7, 0.1, served=False)), ["KP-COORD-LOOP"])


def too_large(count, interval, then_split=True):
    """A batch gets MESSAGE_TOO_LARGE (10) five times."""
    steps = [produce(n * interval, count=count, error=10) for n in range(5)]
    halves = [produce(5 * interval, count=count // 2, offset=n * count // 2) for n in range(2 * then_split)]
    return connection("shop", steps + halves)


run.equal("a batch that is split after 0.5 s", errors(too_large(8, 0.1)), [])
run.equal("after 20 s", errors(too_large(8, 4)), ["KP-TOO-LARGE"])
run.equal("never", errors(too_large(8, 0.1, then_split=False)), ["KP-TOO-LARGE"])


def in_flight(first_error):
    """Of two batches in flight, the second gets OUT_OF_ORDER_SEQUENCE_NUMBER (45). What failed is sent again."""

    def write(at, sequence, error=0):
        more = {"producerId": 7, "producerEpoch": 0, "baseSequence": sequence}
        return produce(at, offset=sequence, error=error, acks=-1, **more)

    steps = [write(0, 0), {**write(1, 1, first_error), "pipelined": True, "took": "5ms"}, write(1.001, 2, 45)]
    found = findings(connection("shop", steps + [write(1.1, 1)] * bool(first_error) + [write(1.2, 2)], took="10ms"))
    return [f["severity"] for f in found if "OUT_OF_ORDER_SEQUENCE_NUMBER" in f["message"]]


run.expect("a gap that a refused batch left", not {"error", "warning"} & set(in_flight(6)), in_flight(6))
run.expect("a gap without a refusal", "error" in in_flight(0), in_flight(0))
run.finish()
