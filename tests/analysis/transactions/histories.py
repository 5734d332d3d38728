# SPDX-License-Identifier: MIT
"""Simulates a transactional producer with Kafka's coordinator (KIP-98, KIP-890), and what a capture has of them.

The simulation knows each transaction's outcome. It gives its connections as a script for `kparse craft`.
"""

import random
from dataclasses import dataclass, field

from answers import ABORTED, COMMITTED
from steps import START_MS, step

PARTITIONS = 3
COORDINATOR, LEADER = "10.0.1.1:9092", "10.0.1.3:9092"
INVALID_PRODUCER_EPOCH, CONCURRENT_TRANSACTIONS, PRODUCER_FENCED = 47, 51, 90
FIRST_OFFSET = 100
PROMPT_S = 4  # A producer that stays away longer could have used another coordinator.


@dataclass
class Transaction:
    outcome: str | None = None  # None while it is open.
    records: list = field(default_factory=list)  # Partition and offset.
    partitions: set = field(default_factory=set)
    offset: int | None = None  # That it commits for the group.
    coordinator_seen: bool = True
    by_request: bool = False  # EndTxn has ended it.


class Link:
    """The successive connections of one client to one server."""

    def __init__(self, history, client_id, host, server, captured=True):
        self.history, self.captured, self.current, self.closed_at = history, captured, None, None
        self.settings = {"clientId": client_id, "client": host, "server": server, "close": "open"}

    def send(self, *steps):
        history = self.history
        if self.captured and self.current is None:
            self.current = {**self.settings, "begin": f"{history.now - 0.005:.3f}s", "steps": []}
            history.connections.append(self.current)
        if self.captured:
            self.current["steps"] += steps
        self.used_at = history.now

    def close(self, by=None):
        """Without `by`, the client gives it up, and its FIN is not in the capture."""
        if self.current is not None and by:
            self.current |= {"close": "fin", "closedBy": by}
            self.closed_at = self.used_at
        self.current = None


class History:
    def __init__(self, number, seed):
        self.chance = chance = random.Random(f"{seed} {number}")
        self.id, self.name = number + 1, f"app-{number}"
        self.new_protocol = chance.random() < 0.5
        self.view = chance.choice(["whole"] * 5 + ["moving", "dropping", "no coordinator"])
        self.markers = chance.choice(["none", "written", "fetched", "fetched late"])
        self.clear = self.view == "whole"  # The capture proves every outcome.
        self.now, self.epoch = 1 + chance.random(), -1
        self.connections, self.transactions = [], []
        self.logs = [[] for _ in range(PARTITIONS)]
        self.ends = [0] * PARTITIONS
        self.committed = self.next_offset = FIRST_OFFSET

        host = f"10.{1 + number // 250 + 1}.{number % 250}.1"
        self.coordinator = Link(self, self.name, host, COORDINATOR, self.view != "no coordinator")
        self.leader, self.group = (Link(self, self.name, host, LEADER) for _ in range(2))
        self.marker_sender = Link(self, "broker-1-txn-marker-sender", "10.0.1.1", LEADER, self.markers == "written")
        self.reader = Link(self, f"reader-{number}", host[:-1] + "2", LEADER, self.markers.startswith("fetched"))
        self.read_committed = chance.random() < 0.5
        self.positions = dict.fromkeys(chance.sample(range(PARTITIONS), chance.randint(1, PARTITIONS)), 0)

        self.commit_first_offset()
        self.init()
        for left in reversed(range(chance.randint(1, 6))):
            self.transact(is_last=left == 0)
        self.fetch()

    def happens(self, share):
        return self.chance.random() < share

    def step(self, request, version, body, answer, **more):
        self.now += self.chance.uniform(0.02, 0.2)
        made = step(f"{self.now:.3f}", request, version, body, answer, **more)
        return {key: value for key, value in made.items() if value is not None}

    def identity(self):
        return {"transactionalId": self.name, "producerId": self.id, "producerEpoch": self.epoch}

    def request(self, link, request, version, body, answer, effect=lambda: None):
        """Sends it until the client has a response. `effect` happens when the broker first handles it."""
        if link is self.coordinator and link.closed_at and self.now - link.closed_at > PROMPT_S:
            self.clear = False
        link.closed_at = None
        if self.happens(0.15):
            late = self.happens(0.5)
            delay = f"{self.chance.uniform(1.3, 3):.3f}s"
            link.send(self.step(request, version, body, answer if late else None, took=delay))
            link.close(None if late else self.chance.choice(["client", "server"]))
            if late or self.happens(0.5):
                effect()
                effect = None
            self.now += 1
        if link is self.coordinator and self.view == "dropping" and self.happens(0.25):
            lost = self.step(request, version, body, None)
            link.send({"at": lost["at"], "gap": 60} if self.happens(0.5) else lost, {"gap": 20, "from": "server"})
            link.send(self.step("ApiVersions", 0, {}, {}))  # Only a later packet shows the loss.
        else:
            link.send(self.step(request, version, body, answer))
        if self.happens(0.1):
            link.close(self.chance.choice(["client", "server"]))
        if effect:
            effect()

    def commit_first_offset(self):
        topics = [{"name": f"in-{self.name}", "partitions": [{"committedOffset": FIRST_OFFSET}]}]
        answer = {"topics": [{"name": f"in-{self.name}", "partitions": [{}]}]}
        self.group.send(self.step("OffsetCommit", 8, {"groupId": self.name, "topics": topics}, answer))

    def init(self):
        self.epoch += 1
        self.sequences = [0] * PARTITIONS
        body = {"transactionalId": self.name, "transactionTimeoutMs": 10_000}
        self.coordinator.send(
            self.step("InitProducerId", 4, body, {"producerId": self.id, "producerEpoch": self.epoch})
        )

    def move_coordinator(self):
        """To a broker outside the capture, or back from there."""
        self.coordinator.close("server")
        self.marker_sender.close("client")
        self.coordinator.captured = not self.coordinator.captured
        self.marker_sender.captured = self.markers == "written" and self.coordinator.captured
        self.now += 6

    def add_partition(self, partition):
        def answer(error):
            results = [{"partitionIndex": partition, "partitionErrorCode": error}]
            return {"resultsByTopicV3AndBelow": [{"name": self.name, "resultsByPartition": results}]}

        body = {f"v3AndBelow{key[0].upper()}{key[1:]}": value for key, value in self.identity().items()}
        body["v3AndBelowTopics"] = [{"name": self.name, "partitions": [partition]}]
        if self.happens(0.15):
            self.coordinator.send(self.step("AddPartitionsToTxn", 3, body, answer(CONCURRENT_TRANSACTIONS)))
        self.request(self.coordinator, "AddPartitionsToTxn", 3, body, answer(0))

    def batch(self, partition, count):
        records = [{"value": f"{self.epoch} {self.sequences[partition] + n}"} for n in range(count)]
        identity = {"producerId": self.id, "producerEpoch": self.epoch, "baseSequence": self.sequences[partition]}
        return {"records": records, "transactional": True, **identity}

    def produce(self, partition, batch, result):
        topics = [{"name": self.name, "partitionData": [{"index": partition, "records": [batch]}]}]
        answer = {"responses": [{"name": self.name, "partitionResponses": [{"index": partition, **result}]}]}
        body = {"transactionalId": self.name, "acks": -1, "topicData": topics}
        return "Produce", 12 if self.new_protocol else 9, body, answer

    def append(self, partition, batch, transaction=None):
        self.logs[partition].append(({**batch, "baseOffset": self.ends[partition]}, transaction))
        self.ends[partition] += len(batch["records"])

    def write(self, transaction):
        partition, count = self.chance.randrange(PARTITIONS), self.chance.randint(1, 3)
        if partition not in transaction.partitions and not self.new_protocol:
            self.add_partition(partition)
        transaction.partitions.add(partition)
        if self.happens(0.3):
            self.append(partition, {"records": [{"value": "of another producer"}]})
        batch, offset = self.batch(partition, count), self.ends[partition]
        self.append(partition, batch, transaction)
        self.request(self.leader, *self.produce(partition, batch, {"baseOffset": offset}))
        self.sequences[partition] += count
        transaction.records += [(partition, offset + n) for n in range(count)]

    def send_offset(self, transaction):
        self.next_offset += 100
        transaction.offset = self.next_offset
        body = {**self.identity(), "groupId": self.name}
        if not self.new_protocol:
            self.request(self.coordinator, "AddOffsetsToTxn", 3, body, {})
        topics = [{"name": f"in-{self.name}", "partitions": [{"committedOffset": transaction.offset}]}]
        answer = {"topics": [{"name": f"in-{self.name}", "partitions": [{}]}]}
        self.request(self.group, "TxnOffsetCommit", 5 if self.new_protocol else 3, {**body, "topics": topics}, answer)

    def complete(self, transaction, outcome, epoch):
        """The coordinator writes the markers."""
        transaction.outcome = outcome
        commits = outcome == COMMITTED
        if commits and transaction.offset:
            self.committed = transaction.offset
        places = {self.name: sorted(transaction.partitions)} | (
            {"__consumer_offsets": [7]} if transaction.offset else {}
        )
        topics = [{"name": name, "partitionIndexes": numbers} for name, numbers in places.items()]
        results = [{"name": name, "partitions": [{"partitionIndex": n} for n in some]} for name, some in places.items()]
        wanted = {"producerId": self.id, "producerEpoch": epoch, "transactionResult": commits, "topics": topics}
        answer = {"markers": [{"producerId": self.id, "topics": results}]}
        self.marker_sender.send(self.step("WriteTxnMarkers", 1, {"markers": [wanted]}, answer))
        record = {"control": "COMMIT" if commits else "ABORT", "timestamp": START_MS + int(self.now * 1000)}
        for partition in transaction.partitions:
            marker = {**self.batch(partition, 0), "baseSequence": -1, "producerEpoch": epoch, "control": True}
            self.append(partition, {**marker, "records": [{**record, "coordinatorEpoch": 0}]})
        if self.markers == "fetched":
            self.fetch()

    def fetch(self):
        for partition, position in self.positions.items():
            log = self.logs[partition]
            stable = next((b["baseOffset"] for b, t in log if t and not t.outcome), self.ends[partition])
            end = stable if self.read_committed else self.ends[partition]
            read = [(batch, of) for batch, of in log if position <= batch["baseOffset"] < end]
            if len(read) > 1 and self.happens(0.3):  # The response is full.
                end = read.pop()[0]["baseOffset"]
            firsts = {min(o for p, o in t.records if p == partition) for _, t in read if t and t.outcome == ABORTED}
            aborted = [{"producerId": self.id, "firstOffset": first} for first in sorted(firsts)]
            result = {
                "partitionIndex": partition,
                "highWatermark": self.ends[partition],
                "lastStableOffset": stable,
                "abortedTransactions": aborted if self.read_committed else None,
                "records": [batch for batch, _ in read],
            }
            asked = [{"topic": self.name, "partitions": [{"partition": partition, "fetchOffset": position}]}]
            body = {"replicaId": -1, "isolationLevel": int(self.read_committed), "topics": asked}
            if read and self.view == "dropping" and self.happens(0.3):
                self.reader.send(self.step("Fetch", 12, body, None), {"gap": 200, "from": "server"})
                self.positions[partition] = end
            elif read:
                self.reader.send(
                    self.step("Fetch", 12, body, {"responses": [{"topic": self.name, "partitions": [result]}]})
                )
                self.positions[partition] = end

    def end(self, transaction, outcome):
        transaction.by_request = True
        body = {**self.identity(), "committed": outcome == COMMITTED}
        epoch = self.epoch + self.new_protocol
        answer = {"producerId": self.id, "producerEpoch": epoch} if self.new_protocol else {}
        version = 5 if self.new_protocol else 3
        self.request(
            self.coordinator, "EndTxn", version, body, answer, lambda: self.complete(transaction, outcome, epoch)
        )
        if self.new_protocol:
            self.epoch, self.sequences = epoch, [0] * PARTITIONS

    def abort_by_coordinator(self, transaction):
        """Returns the new epoch. With KIP-890, Kafka 4.0.0 raises it twice (KAFKA-19367)."""
        epoch = self.epoch + (2 if self.new_protocol and self.happens(0.5) else 1)
        self.complete(transaction, ABORTED, epoch)
        return epoch

    def time_out(self, transaction):
        self.now += 12
        if self.coordinator.closed_at:
            self.clear = False
        epoch = self.abort_by_coordinator(transaction)
        if self.happens(0.5):
            partition = min(transaction.partitions)
            refusal = {"errorCode": INVALID_PRODUCER_EPOCH, "baseOffset": -1}
            self.leader.send(self.step(*self.produce(partition, self.batch(partition, 1), refusal)))
        else:
            body = {**self.identity(), "committed": True}
            refusal = {"errorCode": PRODUCER_FENCED}
            self.coordinator.send(self.step("EndTxn", 5 if self.new_protocol else 3, body, refusal))
        self.epoch = epoch
        self.init()

    def restart(self, transaction):
        for link in self.coordinator, self.leader, self.group:
            link.close()
        body = {"transactionalId": self.name, "transactionTimeoutMs": 10_000}
        self.coordinator.send(self.step("InitProducerId", 4, body, {"errorCode": CONCURRENT_TRANSACTIONS}))
        self.epoch = self.abort_by_coordinator(transaction)
        self.init()

    def transact(self, is_last):
        transaction = Transaction(coordinator_seen=self.coordinator.captured)
        self.transactions.append(transaction)
        for _ in range(self.chance.randint(1, 4)):
            self.write(transaction)
            if self.view == "moving" and self.happens(0.25):
                self.move_coordinator()
                transaction.coordinator_seen = False
        if self.happens(0.6):
            self.send_offset(transaction)
        ending = self.chance.choice([COMMITTED] * 5 + [ABORTED] * 3 + ["timeout", "restart"] + ["none"] * is_last)
        if ending in (COMMITTED, ABORTED):
            self.end(transaction, ending)
        elif ending != "none":
            if self.coordinator.closed_at and self.now - self.coordinator.closed_at > PROMPT_S - 1:
                self.clear = False
            (self.time_out if ending == "timeout" else self.restart)(transaction)
