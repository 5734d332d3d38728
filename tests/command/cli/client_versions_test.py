# SPDX-License-Identifier: MIT
"""The table of `report --all` that sets the API versions of clients beside the ranges of their brokers."""

import re
import unittest
from typing import Any

from kit.kparse_case import KparseCase

Step = dict[str, Any]
TITLE = "Client's versions"


def negotiation(metadata: int = 12, error: int = 0) -> Step:
    ranges = [(18, 0, 2), (3, 4, metadata), (12, 0, 4), (16, 1, 4)]
    keys = [{"apiKey": key, "minVersion": low, "maxVersion": high} for key, low, high in ranges]
    return {"request": "ApiVersions", "version": 2, "answer": {"errorCode": error, "apiKeys": keys}}


def request(api: str, version: int) -> Step:
    return {"request": api, "version": version, "answer": {}}


def connection(client: str, broker: int, *steps: Step) -> Step:
    return {"clientId": client, "server": f"10.0.0.{broker}:9092", "steps": list(steps)}


class ClientVersions(KparseCase):
    def table(self, *connections: Step) -> list[list[str]]:
        capture = self.craft("versions.pcapng", {"connections": list(connections)})
        self.assertNotIn(TITLE, self.run_kparse("report", "--save", "saved", capture))
        text = self.run_kparse("report", "--all", capture)
        self.assertIn("Metadata", text)
        table = text.partition(TITLE)[2].partition("\n\n")[0]
        self.assertIn(table, self.run_kparse("merge", "--all", "saved"))
        return [re.split(" {2,}", line.strip()) for line in table.splitlines()[1:]]

    def test_marks(self) -> None:
        calls = [("Metadata", 9), ("Heartbeat", 4), ("ListGroups", 0), ("ListGroups", 4), ("DeleteGroups", 1)]
        self.assertEqual(
            self.table(
                connection("own", 9, *(request(*call) for call in calls)), connection("other", 9, negotiation())
            ),
            [
                ["own", "Metadata", "v9", "v4 to v12", "behind"],
                ["Heartbeat", "v4", "v0 to v4"],
                ["ListGroups", "v0, v4", "v1 to v4", "outside: v0"],
                ["DeleteGroups", "v1", "not offered", "outside: v1"],
                ["other", "ApiVersions", "v2", "v0 to v2"],
            ],
        )

    def test_no_ranges(self) -> None:
        self.assertEqual(self.table(connection("a", 9, request("Metadata", 1))), [])
        self.assertEqual(self.table(connection("a", 9, negotiation(error=42), request("Metadata", 1))), [])

    def test_a_broker_without_ranges_may_have_got_the_request(self) -> None:
        rows = self.table(connection("a", 9, negotiation()), connection("a", 8, request("Metadata", 1)))
        self.assertEqual(rows[0], ["a", "Metadata", "v1", "v4 to v12 *"])

    def test_brokers_that_differ(self) -> None:
        old = connection("a", 9, negotiation(9), request("Metadata", 9))
        rows = self.table(old, connection("a", 8, negotiation()))
        self.assertEqual(rows[0], ["a", "Metadata", "v9", "v4 to v12, v4 to v9"])
        rows = self.table(old, connection("a", 9, negotiation()))
        self.assertEqual(rows[0], ["a", "Metadata", "v9", "v4 to v12 +"])


if __name__ == "__main__":
    unittest.main()
