#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""damaged_batches_test.py KPARSE: only KP-CRC and the diagnosis judge a batch whose CRC is wrong."""

import json
import random
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.encoding import crc32c, sized, varint
from outcomes.bad_batches import COMPRESSORS, GOOD, TIME, batch, field, record, records

TRACEPARENT = field(b"traceparent") + field(b"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
CRC_AT, HEADER, CORRUPT_MESSAGE = 17, 61, 2
ROUNDS = 6


def healthy_batch(number, producer, codec):
    data = b"".join(record(n, field(b"k%d" % (3 * number + n)), headers=varint(1) + TRACEPARENT) for n in range(3))
    epoch, sequence = (0, 3 * number) if producer >= 0 else (-1, -1)
    body = struct.pack(">hiqqqhii", codec, 2, TIME + number, TIME + number, producer, epoch, sequence, 3)
    body += COMPRESSORS[codec](data) if codec else data
    return struct.pack(">q", 3 * number) + sized(struct.pack(">ibI", 0, 2, crc32c(body)) + body)


def produce(topic, data, error=0, offset=-1):
    body = {"acks": -1, "topicData": [{"name": topic, "partitionData": [{"records": {"hex": data.hex()}}]}]}
    answer = {"responses": [{"name": topic, "partitionResponses": [{"errorCode": error, "baseOffset": offset}]}]}
    return {"request": "Produce", "version": 9, "body": body, "answer": answer}


def fetch(topic, data, offset):
    wanted = {"fetchOffset": offset, "partitionMaxBytes": 1 << 20}
    body = {"maxBytes": 1 << 20, "maxWaitMs": 500, "minBytes": 1, "topics": [{"topic": topic, "partitions": [wanted]}]}
    partition = {"highWatermark": 3 * ROUNDS, "lastStableOffset": 3 * ROUNDS, "records": {"hex": data.hex()}}
    answer = {"responses": [{"topic": topic, "partitions": [partition]}]}
    return {"request": "Fetch", "version": 11, "body": body, "answer": answer}


def application(number, damage):
    """A producer and a consumer with a topic of their own. Each tries again after a damaged batch."""
    topic, writes, reads = f"t{number}", [], []
    for n in range(ROUNDS):
        right = healthy_batch(n, producer=number if number % 3 else -1, codec=number % 5 if number % 2 else 0)
        if (sent := damage(bytes(8) + right[8:])) is not None:
            writes.append(produce(topic, sent, CORRUPT_MESSAGE))
        writes.append(produce(topic, bytes(8) + right[8:], offset=3 * n))
        if (delivered := damage(right)) is not None:
            reads.append(fetch(topic, delivered, 3 * n))
        reads.append(fetch(topic, right, 3 * n))
    return [{"clientId": f"w{number}", "steps": writes}, {"clientId": f"r{number}", "begin": "1s", "steps": reads}]


def lint(connections):
    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder, "batches.pcapng")
        script = json.dumps({"connections": connections})
        subprocess.run([KPARSE, "craft", "-", capture], input=script, text=True, check=True)
        command = [KPARSE, "lint", "--all", "--format", "json", "--fail-on", "never", capture]
        return json.loads(subprocess.run(command, capture_output=True, check=True).stdout)["findings"]


def flipped(data, at, bits):
    return data[:at] + bytes([data[at] ^ bits]) + data[at + 1 :]


class DamagedBatches(unittest.TestCase):
    def test_flipped_bytes_add_only_the_checksum_and_the_diagnosis(self):
        chance, applications = random.Random(1), range(150)

        def damage(data):
            if chance.random() < 0.5:
                return None
            return flipped(data, chance.randrange(CRC_AT, chance.choice((HEADER, len(data)))), chance.randrange(1, 256))

        healthy = lint([c for n in applications for c in application(n, lambda _: None)])
        self.assertEqual([f["message"] for f in healthy if f["severity"] in ("warning", "error")], [])
        damaged = lint([c for n in applications for c in application(n, damage)])
        known = {(f["rule"], f.get("topic")) for f in healthy}
        added = [f for f in damaged if (f["rule"], f.get("topic")) not in known]
        self.assertGreater(sum(f["rule"] == "KP-CRC" for f in added), len(applications))
        self.assertEqual([(f["rule"], f["message"]) for f in added if not f.get("mistakes")], [])

    def test_an_encoder_with_two_mistakes_learns_of_both(self):
        data = batch(records(None, length=lambda size: varint(size + 1)))
        data = data[:CRC_AT] + bytes(4) + data[CRC_AT + 4 :]
        findings = lint([{"steps": [produce("t", data, CORRUPT_MESSAGE)]}])
        kinds = {f["rule"]: f["mistakes"][0]["field"] for f in findings if f["severity"] == "error"}
        self.assertEqual(kinds, {"KP-CRC": "batches[0].crc", "KP-REC-LEN": "batches[0].records[0].length"})

    def crc_message(self, data):
        (message,) = [f["message"] for f in lint([{"steps": [fetch("t", data, 6)]}]) if f["rule"] == "KP-CRC"]
        return message

    def test_a_fetched_batch_has_the_offset_that_gets_past_it(self):
        message = self.crc_message(healthy_batch(2, -1, 0).replace(b"twenty", b"thirty", 1))
        self.assertIn("It has offsets 6 to 8, so a consumer gets past it at offset 9.", message)

    def test_a_damaged_last_offset_delta_is_not_trusted(self):
        data = flipped(healthy_batch(2, -1, 0), 25, 1)
        self.assertNotIn("gets past", self.crc_message(data))
        self.assertIn("gets past it at offset 9.", self.crc_message(data + healthy_batch(3, -1, 0)))

    def test_a_stored_batch_does_not_hide_the_refusal_of_another(self):
        stored = batch(COMPRESSORS[2](records(length=lambda size: varint(size + 1))), 2)
        findings = lint([{"steps": [produce("t", stored, offset=0), produce("t", batch(GOOD), 87)]}])
        errors = {f["rule"]: f["message"] for f in findings if f["severity"] == "error"}
        self.assertIn("The broker stored it.", errors["KP-REC-LEN"])
        self.assertIn("INVALID_RECORD (87)", errors["KP-ERR-REFUSED"])


if __name__ == "__main__":
    KPARSE = sys.argv.pop(1)
    unittest.main()
