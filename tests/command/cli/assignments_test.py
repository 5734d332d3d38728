# SPDX-License-Identifier: MIT
"""What `groups` says of broken assignments."""

import unittest
from pathlib import Path

from kparse_case import KparseCase

FIXTURES = Path(__file__).resolve().parents[2] / "lint" / "fixtures"


class Assignments(KparseCase):
    def groups(self, rule, part, *steps):
        lines = (FIXTURES / f"{rule}.yaml").read_text().split(f"{part}:\n")[1].splitlines()
        end = next((i for i, line in enumerate(lines) if not line.startswith(" ")), len(lines))
        self.run_kparse("craft", "-", "group.pcapng", stdin="\n".join([*lines[:end], *steps]).encode())
        return self.run_kparse("groups", "group.pcapng")

    def test_undecodable(self):
        self.assertIn("bytes that cannot be decoded", self.groups("KP-GROUP-PAYLOAD", "hit"))
        self.assertNotIn("cannot be decoded", self.groups("KP-GROUP-PAYLOAD", "miss"))

    def test_two_owners(self):
        body = "{assignedPartitions: [{topic: orders, partitions: [2]}]}"
        answer = f"{{assignment: {{message: ConsumerProtocolAssignment, version: 0, body: {body}}}}}"
        member = "{groupId: g, generationId: 4, memberId: m-2}"
        sync = f"    - {{request: SyncGroup, version: 3, body: {member}, answer: {answer}}}"
        self.assertIn("assigned to two members", self.groups("KP-ASSIGN-TWICE", "hit", sync))
        self.assertNotIn("two members", self.groups("KP-ASSIGN-TWICE", "miss", sync))


if __name__ == "__main__":
    unittest.main()
