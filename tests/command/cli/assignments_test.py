# SPDX-License-Identifier: MIT
"""What `groups` says of assignments, also of broken ones."""

import re
import unittest
from pathlib import Path

from kit.kparse_case import KparseCase

FIXTURES = Path(__file__).resolve().parents[2] / "checks" / "lint" / "fixtures"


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

    def test_a_move_in_two_generations_counts_once(self):
        steps = []
        for generation, plan in enumerate(({"a": [0, 1], "b": []}, {"a": [0], "b": []}, {"a": [0], "b": [1]}), 1):
            members = [{"memberId": member} for member in plan]
            for member in plan:
                body = {"groupId": "g", "memberId": member, "protocolType": "consumer"}
                answer = {"generationId": generation, "memberId": member, "leader": "a"}
                answer["members"] = members if member == "a" else []
                steps.append({"request": "JoinGroup", "version": 4, "body": body, "answer": answer})
            for member, partitions in plan.items():
                body = {"groupId": "g", "memberId": member, "generationId": generation}
                assigned = {"assignedPartitions": [{"topic": "t", "partitions": partitions}]}
                answer = {"assignment": {"message": "ConsumerProtocolAssignment", "version": 0, "body": assigned}}
                steps.append({"request": "SyncGroup", "version": 2, "body": body, "answer": answer})
        text = self.run_kparse("groups", "--all", self.craft("move.pcapng", {"steps": steps}))
        self.assertEqual(re.findall(r"\d+ partitions? \w+", text), ["1 partition unassigned", "1 partition moved"])


if __name__ == "__main__":
    unittest.main()
