#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""real_outcomes.py KPARSE FOLDER: the real programs treat each bad batch as bad_batches.def and lint's findings say.

Kafka and librdkafka are fetched into FOLDER.
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from bad_batches import cases
from kit.tally import conclude_with_problems
from real_programs import Broker

ROOT = Path(__file__).resolve().parents[4]
TABLE = ROOT / "libkparse/src/checks/lint/records/bad_batches.def"
KAFKA, CONFLUENT_KAFKA = "4.4.0", "2.17.0"
EVERYTHING = ["k0:1", "k1:1", "k2:1", "next:0", "after:0"]
VERBS = {
    "reads it": "reads",
    "drops that record's headers": "drops_headers",
    "misses records": "misses",
    "stops at it": "stops",
}


@dataclass
class Seen:
    kind: str
    batch: bytes
    error: int
    java: list[str]
    librdkafka: list[str]

    def __str__(self):
        return f"{self.kind} {self.batch.hex()} gave {self.error}, Java {self.java} and librdkafka {self.librdkafka}"


def fits(reading, got):
    """Whether a consumer that got these records has behaved as a Reading says."""
    keys = {word.split(":")[0] for word in got}
    has_all = keys == {word.split(":")[0] for word in EVERYTHING}
    return {
        "reads": got == EVERYTHING,
        "drops_headers": got == [word.replace("k1:1", "k1:0") for word in EVERYTHING],
        "varies": True,
        "misses": not has_all,
        "stops": not keys & {"next", "after"},
    }[reading]


def check_table(all_seen):
    """Yields whether something holds, and what to print if it does not."""
    pattern = r"(?m)^KPARSE_BAD_BATCH\((\w+), +(-?\d+), +(\w+), +(\w+)\)"
    rows = {kind: (int(error), *readers) for kind, error, *readers in re.findall(pattern, TABLE.read_text())}
    yield len(rows) == TABLE.read_text().count("\nKPARSE_BAD_BATCH"), "a row of the table was not understood"
    for kind in rows:
        yield any(seen.kind == kind for seen in all_seen), f"no batch tests the row {kind}"
    rows["valid"] = 0, "reads", "reads"
    for seen in all_seen:
        if seen.kind != "several":
            error, java, librdkafka = rows[seen.kind]
            holds = seen.error == error and fits(java, seen.java) and fits(librdkafka, seen.librdkafka)
            yield holds, f"the table says {rows[seen.kind]}, but {seen}"


def step(form, topic, seen):
    records = {"hex": seen.batch.hex()}
    if form == "fetched":
        body = {"topics": [{"topic": topic, "partitions": [{"partitionMaxBytes": 1 << 20}]}], "maxBytes": 1 << 20}
        partition = {"highWatermark": 9, "lastStableOffset": 9, "records": records}
        answer = {"responses": [{"topic": topic, "partitions": [partition]}]}
        return {"request": "Fetch", "version": 11, "body": body, "answer": answer}
    body = {"acks": int(form == "answered"), "topicData": [{"name": topic, "partitionData": [{"records": records}]}]}
    answer = {"responses": [{"name": topic, "partitionResponses": [{"errorCode": seen.error}]}]}
    return {"request": "Produce", "version": 7, "body": body} | ({"answer": answer} if form == "answered" else {})


def messages(kparse, folder, form, all_seen):
    """The warnings and errors about each batch, if it is "unanswered", "answered" or "fetched"."""
    connections = [{"clientId": f"c{n}", "steps": [step(form, f"t{n}", seen)]} for n, seen in enumerate(all_seen)]
    capture = Path(folder, f"{form}.pcapng")
    script = json.dumps({"connections": connections})
    subprocess.run([kparse, "craft", "-", capture], input=script, text=True, check=True)
    lint = [kparse, "lint", "--format", "json", "--fail-on", "never", "--ignore", "KP-ACKS0", capture]
    findings = json.loads(subprocess.run(lint, capture_output=True, check=True).stdout)["findings"]
    grave = [finding for finding in findings if finding["severity"] in ("warning", "error")]
    return [[f["message"] for f in grave if f.get("topic") == f"t{n}"] for n in range(len(all_seen))]


def is_true(message, seen):
    verb = "|".join(VERBS)
    java = re.search(f"Java's consumer ({verb})", message)
    librdkafka = re.search(f"librdkafka's (?:consumer )?({verb})", message)
    if "so does librdkafka's" in message:
        librdkafka = java
    code = re.search(r"(?:refuses this batch|responded) with \w+ \((-?\d+)\)", message)
    return (
        (not java or fits(VERBS[java[1]], seen.java))
        and (not librdkafka or fits(VERBS[librdkafka[1]], seen.librdkafka))
        and (not code or int(code[1]) == seen.error)
        and not re.search("refuses" if seen.error == 0 else "stores such|stored it", message)
    )


def check_findings(kparse, folder, all_seen):
    for form, required in ("unanswered", "Kafka 4.4 "), ("answered", "The broker "), ("fetched", ""):
        for seen, said in zip(all_seen, messages(kparse, folder, form, all_seen), strict=True):
            complaint = f"lint says {said} of the {form} batch, but {seen}"
            yield all(is_true(message, seen) for message in said), complaint
            if seen.kind == "valid":
                yield not said, complaint
            elif required:
                yield any(required in message for message in said), complaint
            if form == "answered":
                yield not any("Kafka 4.4 " in message for message in said), complaint


def fetch_programs(folder):
    """Returns the folders of Kafka's jars and of confluent-kafka, or None if either cannot be fetched."""
    script = ROOT / "tests/conformance/interop/broker_jars.sh"
    jars = subprocess.run([script, folder, KAFKA], stdout=subprocess.PIPE, text=True, check=False)
    package, incomplete = folder / f"confluent-kafka-{CONFLUENT_KAFKA}", folder / "incomplete"
    pip = [sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target", incomplete]
    if (
        not package.exists()
        and subprocess.run([*pip, f"confluent-kafka=={CONFLUENT_KAFKA}"], check=False).returncode == 0
    ):
        incomplete.rename(package)
    return (jars.stdout.strip(), package) if jars.returncode == 0 and package.exists() else None


def main():
    kparse, downloads = sys.argv[1], Path(sys.argv[2]).resolve()
    programs = shutil.which("javac") and fetch_programs(downloads)
    if not programs:
        print("skipped: this needs Java, Maven Central and PyPI")
        return 77
    (jars, package), batches, all_seen = programs, list(cases()), []
    with tempfile.TemporaryDirectory() as folder:
        with Broker(jars, folder, len(batches)) as broker:
            for partition, (kind, batch) in enumerate(batches):
                error = broker.store(partition, batch)
                java, librdkafka = broker.read_with_java(partition), broker.read_with_librdkafka(partition, package)
                all_seen.append(Seen(kind, batch, error, java, librdkafka))
        results = [*check_table(all_seen), *check_findings(kparse, folder, all_seen)]
    return conclude_with_problems(len(results), sorted({complaint for holds, complaint in results if not holds}))


if __name__ == "__main__":
    sys.exit(main())
