# SPDX-License-Identifier: MIT
"""What real serializers wrote (tests/data/framings) decodes to the data that they were given."""

import json
import re
import unittest
from pathlib import Path

from kit.serde_case import SerdeCase

DATA = Path(__file__).resolve().parents[1] / "data/framings"
WRITTEN = [json.loads(line) for line in (DATA / "records.ndjson").read_text().splitlines()]
FRAMINGS = {
    "apicurio-short-prefix": None,
    "apicurio": "apicurio",
    "glue": "glue",
    "single-object": "avro-single-object",
    "container": "avro-container",
    "connect": "connect-json",
}


def produce(written):
    record = {part: written[part] and {"hex": written[part]} for part in ("key", "value")}
    record["headers"] = [[name, {"hex": value}] for name, value in written["headers"]]
    topic = {"name": written["topic"], "partitionData": [{"records": [{"records": [record]}]}]}
    return {"request": "Produce", "version": 9, "body": {"acks": 0, "topicData": [topic]}}


class Framings(SerdeCase):
    def decode(self, written):
        capture = self.craft("framings.pcapng", {"steps": [produce(one) for one in written]})
        findings = self.lines(
            "lint", "--format", "ndjson", "--fail-on", "never", "--schemas", DATA / "schemas", capture
        )
        self.assertNotIn("KP-SR-MISMATCH", str(findings))
        return zip(written, self.records("--schemas", DATA / "schemas", capture), strict=True)

    def test_each_framing(self):
        for written, record in self.decode([one for one in WRITTEN if "data" in one]):
            with self.subTest(written["topic"], value=written["value"]):
                self.assertEqual(record.get("valueReadable", record.get("valueDecoded")), written["data"], record)
                self.assertNotIn("valueError", record)
                framing = next(name for start, name in FRAMINGS.items() if written["topic"].startswith(start))
                self.assertEqual(record["valueSchema"].get("framing"), framing)

    def test_internal_topics_of_kafka_streams(self):
        """The application's keys and values are letters with the schema 100. A join makes keys of values."""
        for written, record in self.decode([one for one in WRITTEN if "data" not in one]):
            for part in ("key", "value"):
                with self.subTest(written["topic"], part=part, bytes=written[part]):
                    letters = re.findall("\0\0\0\0d\2(.)", bytes.fromhex(written[part] or "").decode("latin-1"))
                    if not letters:
                        self.assertNotIn(part + "Schema", record)
                        continue
                    # The buffer of suppress() has the new value last, and all others have the one to show first.
                    self.assertEqual(record.get(part + "Decoded"), letters[-1 if "SUPPRESS" in written["topic"] else 0])
                    self.assertEqual(record[part + "Schema"]["id"], 100)


if __name__ == "__main__":
    unittest.main()
