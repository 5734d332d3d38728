# SPDX-License-Identifier: MIT
"""Writes craft scripts of a simulated cluster, with or without faults.

It is unlike the cluster of the real captures on purpose: four brokers, the message versions of Kafka 2.4, topics by
name, and other rates and timeouts. Times are in seconds since the start.
"""

from dataclasses import dataclass, field

START = "2026-03-01T10:00:00Z"
LENGTH = 60
BROKERS = (1, 2, 3, 4)
TOPIC = "events"
PARTITIONS = range(8)
WAIT = 0.25  # fetch.max.wait.ms of consumers and followers
HOSTS = {"writer": "172.16.1.1", "ledger": "172.16.1.2", "reader-a": "172.16.2.1", "reader-b": "172.16.2.2"}


def host_of(broker):
    return f"172.16.0.{broker}"


def led_by(broker):
    return [p for p in PARTITIONS if p % 4 == broker - 1]


def within(period, time):
    return period is not None and period[0] <= time < period[1]


def duration(seconds):
    return f"{round(seconds * 1e6)}us"


@dataclass
class Faults:
    """Periods are (from, to). Faults of a broker concern broker 3, and those of a consumer reader-b."""

    frozen: tuple = None  # the broker responds to nothing
    all_frozen: tuple = None
    stopped: tuple = None  # it closes its connections, and is gone
    slow_follower: tuple = None
    throttled: tuple = None  # of the consumer
    lossy: str = None  # a host
    paused: tuple = None  # the consumer does not fetch
    dead: tuple = None
    hung: tuple = None  # it fetches, but does not commit
    restarts: list = field(default_factory=list)  # times at which it goes, for two seconds
    orderly: bool = True  # it leaves the group when it goes
    open_transaction: tuple = None
    hot: tuple = None  # partition 5 gets most records, at the same total rate
    hot_partitions: tuple = (5,)
    audit: bool = False  # a second transactional producer writes another topic at the same offsets
    heartbeat_pause: float = 0.7  # between a heartbeat and a commit
    sticky: bool = False  # the writer fills one partition after the other
    too_few_replicas: tuple = None


class Cluster:
    def __init__(self, **faults):
        self.faults = Faults(**faults)
        self.connections = []

    def script(self):
        self.metadata()
        for broker in BROKERS:
            self.writer(broker)
            for follower in (broker % 4 + 1, (broker + 1) % 4 + 1):
                self.follower(follower, broker)
        self.ledger()
        if self.faults.audit:
            self.audit()
        self.reader("reader-a", (1, 2))
        self.reader("reader-b", (3, 4))
        return {"start": START, "connections": self.connections}

    def connect(self, client_id, host, broker, begin, steps, closed_by=None):
        """Without `closed_by` the connection is still open when the capture ends."""
        connection = {
            "client": f"{host}:{40000 + len(self.connections)}",
            "server": f"{host_of(broker)}:9092",
            "clientId": client_id,
            "begin": duration(begin),
            "close": "fin" if closed_by else "open",
            "closedBy": closed_by or "client",
            "steps": steps,
        }
        if self.faults.lossy in (host, host_of(broker)):
            connection["trouble"] = {"retransmit": 0.15}
        if steps:
            self.connections.append(connection)

    def talk(self, client_id, host, broker, exchange, away=()):
        """Calls exchange(time), which gives a step or None, its latency and the pause after it, until the end."""
        absences = [(*period, "client") for period in away if period]
        if self.faults.stopped and host_of(3) in (host, host_of(broker)):
            absences.append((*self.faults.stopped, "server" if broker == 3 else "client"))
        begin = 0.01 * len(self.connections) % 0.2
        for end, next_begin, closed_by in [*sorted(absences), (LENGTH, None, None)]:
            steps, time = [], begin + 0.01
            while time < end:
                step, took, pause = exchange(time)
                for frozen in (self.faults.all_frozen, self.faults.frozen if broker == 3 else None):
                    if within(frozen, time + took):
                        took = frozen[1] - time
                if step:
                    steps.append({**step, "at": duration(time), "took": duration(took)})
                time += took + pause
                if host == host_of(3) and within(self.faults.frozen, time):
                    time = self.faults.frozen[1]
            self.connect(client_id, host, broker, begin, steps, closed_by)
            begin = next_begin

    def rate(self, partition, time):
        if self.faults.sticky:
            return 80 if int(time / 12) % 8 == partition else 0
        if within(self.faults.hot, time):
            return 68 // len(self.faults.hot_partitions) if partition in self.faults.hot_partitions else 2
        return 10

    def end_offset(self, partition, time):
        return 1000 + sum(self.rate(partition, half / 2) // 2 for half in range(int(2 * time)))

    def metadata(self):
        brokers = [{"nodeId": b, "host": host_of(b), "port": 9092} for b in BROKERS]
        step = {"request": "Metadata", "version": 5, "body": {"topics": []}, "answer": {"brokers": brokers}}
        self.connect("admin", "172.16.3.1", 1, 0, [step], "client")

    def replication_delay(self, broker, time):
        """How long acks=all waits for broker 3, which follows brokers 1 and 2."""
        if broker not in (1, 2):
            return 0
        if within(self.faults.frozen, time):
            return self.faults.frozen[1] - time
        return 1.0 if within(self.faults.slow_follower, time) else 0

    @staticmethod
    def produce(topic, batches, error=0, transactional_id=None):
        """`batches` are (partition, base offset, records)."""
        txn = {"transactional": True, "producerId": 7, "producerEpoch": 0} if transactional_id else {}
        data = [{"index": p, "records": [{**txn, "records": [{"value": "secret-value"}] * n}]} for p, _, n in batches]
        results = [{"index": p, "baseOffset": -1 if error else base, "errorCode": error} for p, base, _ in batches]
        body = {"acks": -1, "transactionalId": transactional_id, "topicData": [{"name": topic, "partitionData": data}]}
        answer = {"responses": [{"name": topic, "partitionResponses": results}]}
        return {"request": "Produce", "version": 7, "body": body, "answer": answer}

    def writer(self, broker):
        def exchange(time):
            counts = {p: self.rate(p, time) // 2 for p in led_by(broker)}
            batches = [(p, self.end_offset(p, time), n) for p, n in counts.items() if n]
            error = 19 if within(self.faults.too_few_replicas, time) else 0
            step = self.produce(TOPIC, batches, error) if batches else None
            return step, 0.004 + self.replication_delay(broker, time), 0.496

        self.talk("writer", HOSTS["writer"], broker, exchange)

    def ledger_offsets(self, time):
        """The last stable offset and the high watermark. A transaction begins every second, and takes half of it."""
        begun = int(self.faults.open_transaction[0] if within(self.faults.open_transaction, time) else time)
        is_open = within(self.faults.open_transaction, time) or time % 1 < 0.5
        return (2 * begun, 2 * int(time) + 1) if is_open else (2 * begun + 2, 2 * begun + 2)

    def ledger(self):
        writing = [True]

        def exchange(time):
            writing[0] = not writing[0]
            if writing[0]:
                body = {"transactionalId": "ledger-tx", "producerId": 7, "committed": True}
                return {"request": "EndTxn", "version": 1, "body": body, "answer": {}}, 0.003, 1 - time % 1
            step = self.produce("ledger", [(0, 2 * int(time), 1)], transactional_id="ledger-tx")
            hangs = within(self.faults.open_transaction, time)
            return step, 0.003, self.faults.open_transaction[1] - time if hangs else max(0.45 - time % 1, 0.01)

        self.talk("ledger", HOSTS["ledger"], 4, exchange)

    def audit(self):
        def exchange(time):
            return self.produce("audit", [(0, 2 * int(time), 1)], transactional_id="audit-tx"), 0.003, 0.997

        self.talk("audit", "172.16.1.3", 4, exchange)

    def fetch(self, replica, broker, time, throttle_ms=0):
        def partition(p):
            end = self.end_offset(p, time)
            records = [{"baseOffset": end - 1, "records": [{"value": "secret-value"}]}]
            if replica >= 0 or not self.rate(p, time):
                records = []
            return {"partitionIndex": p, "highWatermark": end, "lastStableOffset": end, "records": records}

        responses = [{"topic": TOPIC, "partitions": [partition(p) for p in led_by(broker)]}]
        if broker == 4 and replica >= 0:
            stable, end = self.ledger_offsets(time + WAIT)
            partitions = [{"partitionIndex": 0, "highWatermark": end, "lastStableOffset": stable}]
            responses.append({"topic": "ledger", "partitions": partitions})
        body = {"replicaId": replica, "maxWaitMs": round(WAIT * 1000)}
        answer = {"throttleTimeMs": throttle_ms, "responses": responses}
        return {"request": "Fetch", "version": 11, "body": body, "answer": answer}

    def follower(self, follower, leader):
        def exchange(time):
            slow = follower == 3 and within(self.faults.slow_follower, time)
            return self.fetch(follower, leader, time), WAIT, 1.0 if slow else 0.002

        self.talk(f"ReplicaFetcherThread-0-{leader}", host_of(follower), leader, exchange)

    def reader(self, name, brokers):
        faults = self.faults if name == "reader-b" else Faults()
        away = [faults.dead, *[(time, time + 2) for time in faults.restarts]]
        for broker in brokers:

            def exchange(time, broker=broker):
                if within(faults.paused, time):
                    return None, 0, 0.1
                throttle = 1.5 if within(faults.throttled, time) else 0
                return self.fetch(-1, broker, time, round(throttle * 1000)), WAIT, throttle + 0.01

            self.talk(name, HOSTS[name], broker, exchange, away)
        self.talk(name, HOSTS[name], 1, self.member(name, brokers, faults), away)

    def member(self, name, brokers, faults):
        comebacks = [time + 2 for time in self.faults.restarts] + ([self.faults.dead[1]] if self.faults.dead else [])
        state = {"generation": 1, "commits": False, "left": set()}

        def exchange(time):
            generation = 1 + sum(time >= comeback for comeback in comebacks)
            member = f"{name}-{generation if name == 'reader-b' else 1}"
            who = {"groupId": "readers", "memberId": member}
            going = next((t for t in faults.restarts if t - 1 <= time < t), None)
            if generation > state["generation"]:
                state["generation"] = generation
                body = {**who, "rebalanceTimeoutMs": 300000, "protocolType": "consumer"}
                answer = {"generationId": generation, "memberId": member}
                return {"request": "JoinGroup", "version": 4, "body": body, "answer": answer}, 0.1, 0.1
            if going and faults.orderly:
                return {"request": "LeaveGroup", "version": 2, "body": who, "answer": {}}, 0.002, 1
            state["commits"] = not state["commits"]
            if not state["commits"]:
                body = {**who, "generationId": generation}
                return {"request": "Heartbeat", "version": 2, "body": body, "answer": {}}, 0.002, faults.heartbeat_pause
            stuck = next((p[0] for p in (faults.paused, faults.hung) if within(p, time)), time)
            own = [p for broker in brokers for p in led_by(broker)]
            offsets = [{"partitionIndex": p, "committedOffset": self.end_offset(p, stuck)} for p in own]
            body = {**who, "topics": [{"name": TOPIC, "partitions": offsets}]}
            answer = {"topics": [{"name": TOPIC, "partitions": [{"partitionIndex": p} for p in own]}]}
            return (
                {"request": "OffsetCommit", "version": 6, "body": body, "answer": answer},
                0.005,
                faults.heartbeat_pause,
            )

        return exchange
