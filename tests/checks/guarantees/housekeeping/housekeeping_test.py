#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""housekeeping_test.py KPARSE FOLDER [SEED]: what an operator does outside the capture is not blamed on the broker.

Real brokers go through compaction, retention, DeleteRecords, recreation and added partitions. Only the applications
connect through kparse proxy, whose recording is the capture. The seed decides the steps, but not their timing.
FOLDER keeps the downloads, and FOLDER/run the logs and the capture of the last run. $KPARSE_KEEP gets a copy of it.
"""

import random
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

from kit.incident_run import Run, brief
from kit.paths import TESTS, import_from

import_from(TESTS / "checks/guarantees")
import_from(TESTS / "command/proxy/full")
from clients import TIMEOUT_SECONDS, Client, KafkaError, Missing, download, need
from cluster import JAVA, NODES, Cluster
from proxy import Proxy
from verdict import LOSS, SERVER, Verdict, keep

KAFKA = "4.4.0"
DEFAULT_SEED = 2  # One of its recreations also looks like a loss of records in the report.
SOURCE = Path(__file__).resolve().with_name("Actors.java")
# Java applications work on BUSY all the time. The clients of the others are idle while the operator works, so that no
# error or log start gives the operation away. Only kcat uses NAMED, so the capture never shows that topic's id.
TOPICS = BUSY, IDLE, NAMED = "busy", "idle", "named"
ADMIN_APIS = {"CreateTopics", "DeleteTopics", "DeleteRecords", "CreatePartitions", "IncrementalAlterConfigs"}
APPLICATION_APIS = {"Produce", "Fetch", "ListOffsets", "OffsetCommit", "OffsetFetch", "EndTxn"}


class TidyCluster(Cluster):
    def settings(self, node):
        return super().settings(node) | {
            "log.initial.task.delay.ms": 0,
            "log.retention.check.interval.ms": 200,
            "log.roll.ms": 300,
            "log.index.size.max.bytes": 4096,
            "log.segment.delete.delay.ms": 1000,
            "log.cleaner.backoff.ms": 200,
            "log.cleaner.min.cleanable.ratio": 0,
            "log.cleaner.delete.retention.ms": 500,
            "group.consumer.heartbeat.interval.ms": 500,
            "group.consumer.min.heartbeat.interval.ms": 500,
        }


def eventually(what, attempt):
    """Returns the first true result. The brokers apply a change some time after the controller has confirmed it."""
    deadline, failure = time.monotonic() + TIMEOUT_SECONDS, ""
    while time.monotonic() < deadline:
        try:
            if result := attempt():
                return result
        except (KafkaError, subprocess.CalledProcessError) as error:
            failure = f" The last error was {error!r}."
        time.sleep(0.1)
    raise AssertionError(f"Timed out waiting for {what}.{failure}")


def insist(action, *arguments):
    """Repeats an action until it succeeds, as an application would."""
    return eventually(f"{action.__name__}{arguments}", lambda: [action(*arguments)])[0]


class Java:
    """Clients that stay connected between calls, so that their metadata goes stale."""

    def __init__(self, client, producer, isolation):
        self.ask, self.producer, self.isolation = client.ask, producer, isolation

    def write(self, topic, partition, records):
        self.ask("write", topic, partition, self.producer, *records)

    def replay(self, topic, partition):
        return self.ask("replay", topic, partition, self.isolation)

    def bounds(self, topic, partition):
        return [int(offset) for offset in self.ask("bounds", topic, partition, self.isolation)]

    def look_up(self, topic, partition, time_ms):
        self.ask("offset-at", topic, partition, self.isolation, time_ms)

    def resume(self, topic, partition):
        self.ask("committed", topic, partition, self.isolation)


class Kcat:
    """Its requests have no topic ids, unless its librdkafka is recent."""

    def __init__(self, address, idempotent):
        self.command = ["kcat", "-q", "-b", address, "-X", "client.id=kcat"]
        self.idempotence = f"enable.idempotence={str(idempotent).lower()}"

    def run(self, *options, lines=()):
        command, text = [*self.command, *map(str, options)], "".join(f"{line}\n" for line in lines)
        subprocess.run(command, input=text, text=True, capture_output=True, check=True, timeout=TIMEOUT_SECONDS)

    def read(self, topic, partition, *options):
        self.run("-C", "-e", "-t", topic, "-p", partition, "-X", "fetch.wait.max.ms=10", *options)

    def write(self, topic, partition, records):
        self.run("-P", "-Z", "-K:", "-t", topic, "-p", partition, "-X", self.idempotence, lines=records)

    def replay(self, topic, partition):
        self.read(topic, partition, "-o", "beginning")

    def bounds(self, topic, partition):
        for earliest_or_latest in (-2, -1):
            self.look_up(topic, partition, earliest_or_latest)

    def look_up(self, topic, partition, time_ms):
        self.run("-Q", "-t", f"{topic}:{partition}:{time_ms}")

    def resume(self, topic, partition):
        self.read(topic, partition, "-o", "stored", "-X", "group.id=kcat", "-X", "auto.offset.reset=earliest")


class Operator:
    """Works outside the capture. An operation returns the partition to visit once its effect has been seen.

    Before each, the applications have written `records(mark)` to partition 0.
    """

    def __init__(self, client, chance):
        self.ask, self.chance = client.ask, chance
        self.own = Java(client, "plain", "read_uncommitted")

    def create(self, topic):
        # Partition 0 stays on one broker, since a new leader would give a recreation away.
        insist(self.ask, "create", topic, NODES[0], *self.chance.choices(NODES, k=self.chance.randrange(2)))
        insist(self.own.write, topic, 0, ["operator:first"])

    def describe(self, topic):
        topic_id, partitions = insist(self.ask, "describe", topic)
        return topic_id, int(partitions)

    def bounds(self, topic):
        return insist(self.own.bounds, topic, 0)

    def compaction(self, topic, mark):
        def is_clean():
            # The cleaner leaves the newest segment alone, and only a write begins another.
            self.own.write(topic, 0, ["operator:roll"])
            values = set(self.own.replay(topic, 0))
            return f"kept-{mark}" in values and not values & {f"keyless-{mark}", f"replaced-{mark}"}

        assert f"keyless-{mark}" in insist(self.own.replay, topic, 0), "the record without a key was not stored"
        self.ask("configure", topic, "cleanup.policy", "compact")
        eventually("the cleaner", is_clean)
        self.ask("configure", topic, "cleanup.policy", "delete")
        insist(self.own.write, topic, 0, [":accepted-again"])
        return 0

    def retention(self, topic, _):
        start, end = self.bounds(topic)
        assert start < end, "there is nothing to expire"
        self.ask("configure", topic, "retention.ms", 1000)
        eventually("retention", lambda: self.bounds(topic)[0] >= end)
        self.ask("configure", topic, "retention.ms", -1)
        insist(self.own.write, topic, 0, ["operator:after-retention"])
        return 0

    def delete_records(self, topic, _):
        start, end = self.bounds(topic)
        # The new start may be inside a batch, or at the end of the log.
        target = end - self.chance.randrange(4)
        assert start < target, "there is nothing to delete"
        insist(self.ask, "delete-records", topic, 0, target)
        eventually("the new log start", lambda: self.bounds(topic)[0] == target)
        return 0

    def recreation(self, topic, mark):
        old_id, _ = self.describe(topic)
        self.ask("delete", topic)
        self.create(topic)
        eventually("a new topic id", lambda: self.describe(topic)[0] != old_id)
        eventually("a new log", lambda: f"kept-{mark}" not in self.own.replay(topic, 0))
        # The applications must not find the log empty, which would be a strong hint.
        insist(self.own.write, topic, 0, ["operator:refill"] * self.chance.randint(1, 25))
        return 0

    def added_partitions(self, topic, _):
        _, count = self.describe(topic)
        self.ask("grow", topic, count + 1)
        eventually("the new partition", lambda: self.describe(topic)[1] == count + 1)
        insist(self.own.write, topic, count, ["operator:first"])
        return count


def records(mark):
    """Each is KEY:VALUE, and an empty part is null. The first gap that compaction leaves is where a key was missing."""
    special = [f"once-{mark}:kept-{mark}", f":keyless-{mark}", f"twice:replaced-{mark}", f"twice:latest-{mark}"]
    return [*special, f"gone-{mark}:doomed", f"gone-{mark}:", *(f"key-{n % 7}:{mark}-{n}" for n in range(30))]


class Scenario:
    def __init__(self, applications, operator, address, seed):
        self.applications, self.address, self.seed = applications, address, seed
        self.chance = random.Random(seed)
        self.operator = Operator(operator, self.chance)

    def any_client(self, topic):
        if topic == NAMED or self.chance.random() < 0.25:
            return Kcat(self.address, idempotent=self.chance.random() < 0.25)
        producer = self.chance.choice(["plain", "idempotent", "transactional"])
        return Java(self.applications, producer, self.chance.choice(["read_committed", "read_uncommitted"]))

    def rounds(self):
        """How often each application on BUSY has got work done."""
        return {name: int(count) for name, count in (w.split("=") for w in self.applications.ask("rounds", BUSY))}

    def wait_for_busy_applications(self):
        for name, count in self.rounds().items():
            eventually(f"{name} to go on", lambda name=name, count=count: self.rounds()[name] > count)

    def step(self, operation, topic, mark, first_visit):
        since_ms = time.time_ns() // 1_000_000
        insist(self.any_client(topic).write, topic, 0, records(mark))
        insist(self.any_client(topic).replay, topic, 0)
        partition = operation(topic, mark)
        visits = [("look_up", since_ms), ("write", [f"after:{mark}"]), ("replay",), ("bounds",), ("resume",)]
        self.chance.shuffle(visits)
        visits.sort(key=lambda visit: visit[0] != first_visit)
        for name, *arguments in visits:
            insist(getattr(self.any_client(topic), name), topic, partition, *arguments)
        if topic == BUSY:
            self.wait_for_busy_applications()

    def play(self):
        operator = self.operator
        for topic in TOPICS:
            operator.create(topic)
        self.applications.ask("keep-busy", BUSY, self.seed)
        self.wait_for_busy_applications()
        # Each operation with the visit that is hardest to judge if it comes first. It runs twice on each topic,
        # and the other time the visits are in any order.
        hardest = {
            operator.compaction: "look_up",
            operator.retention: "look_up",
            operator.delete_records: "look_up",
            operator.recreation: "write",
            operator.added_partitions: "write",
        }
        steps = [(operation, topic, visit) for operation, visit in hardest.items() for topic in TOPICS]
        steps += [(operation, topic, None) for operation in hardest for topic in TOPICS]
        self.chance.shuffle(steps)
        for mark, (operation, topic, visit) in enumerate(steps):
            print(f"{time.strftime('%T', time.gmtime())} {operation.__name__} on {topic}", flush=True)
            self.step(operation, topic, mark, visit)


def record(kparse, folder, jars, seed):
    """Returns the capture."""
    cluster = TidyCluster(folder, jars)
    address = cluster.address("PLAINTEXT")
    subprocess.run(["javac", "-proc:none", "-cp", f"{jars}/*", "-d", folder, SOURCE], check=True)
    actors = [*JAVA, "-Xmx128m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", f"{jars}/*:{folder}", "Actors"]
    proxy = Proxy(kparse, folder / "capture", address, "--no-config", "--show", "findings", "--fail-on", "never")
    try:
        cluster.start()
        with (
            proxy,
            Client([*actors, "operator"], address, folder / "operator.log") as operator,
            Client([*actors, "application"], proxy.address, folder / "applications.log") as applications,
        ):
            Scenario(applications, operator, proxy.address, seed).play()
    finally:
        cluster.stop()
    return proxy.recording


def judge(run, capture):
    verdict = Verdict(run, "--all", "--fail-on", "never", capture)
    report = run.json("report", "--no-config", capture)
    detailed = run.json("report", "--no-config", "--details", capture)  # Only this has the counts.
    results = {"lint": (verdict.findings, verdict.counts), "report": (report["findings"], detailed["guarantees"])}
    for command, (findings, counts) in results.items():
        blame = [f for f in findings if f["rule"] in (SERVER, LOSS) and f["severity"] in ("error", "warning")]
        lines = "".join(f"\n    {f['rule']} {f['severity']}, packet {f['packet']}: {f['message']}" for f in blame)
        run.expect(f"{command} does not accuse the broker", not blame, lines)
        run.expect(f"{command} compares records", counts["acknowledged"] > 0 and counts["seenAgain"] > 0, counts)
        run.expect(f"{command} counts none as lost or changed", counts["lost"] == counts["changed"] == 0, counts)
    losses = [i for i in report["incidents"] if i["cause"] == "records-lost"]
    # A consumer that a deletion overtakes really misses records, and that incident names it, not the cluster.
    losses = [i for i in losses if "OFFSET_OUT_OF_RANGE" not in i["summary"]]
    run.expect("no incident says that a log lost records", not losses, brief(losses))
    apis = {entry["api"] for entry in report["apis"]}
    run.equal("the operator's requests in the capture", apis & ADMIN_APIS, set())
    run.equal("the applications' requests that the capture lacks", APPLICATION_APIS - apis, set())


def main():
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    folder, seed = Path(sys.argv[2]).resolve(), int(sys.argv[3]) if len(sys.argv) > 3 else DEFAULT_SEED
    try:
        need("java", "javac", "mvn", "kcat", "openssl")
        jars = download("Kafka", [TESTS / "conformance/interop/broker_jars.sh", folder, KAFKA])
    except Missing as reason:
        print(f"skipped: {reason}")
        sys.exit(77)
    run = Run()
    # The brokers take long to start, so a useless command should fail before that.
    assert "kparse" in run.run("--version").stdout, f"{run.kparse} is not kparse"
    shutil.rmtree(folder / "run", ignore_errors=True)
    (folder / "run").mkdir()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the brokers are stopped
    print(f"seed {seed}, logs in {folder / 'run'}")
    capture = record(run.kparse, folder / "run", jars, seed)
    keep(capture, f"housekeeping-{seed}")
    judge(run, capture)
    run.finish()


if __name__ == "__main__":
    main()
