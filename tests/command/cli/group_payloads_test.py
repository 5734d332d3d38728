# SPDX-License-Identifier: MIT
"""lint and decode name the mistake in a subscription or an assignment. The layouts are Kafka's ConsumerProtocol."""

import unittest

from kit.kparse_case import KparseCase

TOPIC = b"orders".hex()
SUBSCRIPTION = f"0000 00000001 0006{TOPIC} ffffffff"
ASSIGNMENT = f"0000 00000001 0006{TOPIC} 00000001 00000003 ffffffff"
MISTAKES = [
    ("subscription", f"0000 02 07{TOPIC} 00 00", "compact lengths and tag buffers"),
    ("subscription", f"0000 00000001 00000006{TOPIC} ffffffff", "is an int32 instead of an int16"),
    ("subscription", f"0000 01000000 0006{TOPIC} ffffffff", "little-endian"),
    ("subscription", ASSIGNMENT.replace("0000 ", "0001 ", 1).replace("03", "7f"), "exactly as an assignment"),
    ("assignment", f"0000 02 07{TOPIC} 02 00000003 00 00 00", "compact lengths and tag buffers"),
    ("assignment", ASSIGNMENT[5:], "two version bytes"),
    ("assignment", SUBSCRIPTION, "exactly as a subscription"),
]


class GroupPayloads(KparseCase):
    def findings(self, subscription, assignment):
        own, given = ({"hex": digits.replace(" ", "")} for digits in (subscription, assignment))
        member = {"groupId": "g", "memberId": "m-1"}
        join = {**member, "protocolType": "consumer", "protocols": [{"name": "range", "metadata": own}]}
        joined = {"generationId": 4, "leader": "m-1", "members": [{"memberId": "m-1", "metadata": own}]}
        sync = {**member, "generationId": 4, "assignments": [{"memberId": "m-1", "assignment": given}]}
        steps = [
            {"request": "JoinGroup", "version": 5, "body": join, "answer": joined},
            {"request": "SyncGroup", "version": 3, "body": sync, "answer": {"assignment": given}},
        ]
        capture = self.craft("group.pcap", {"steps": steps})
        return self.lines("lint", "--format", "ndjson", "--select", "KP-GROUP-PAYLOAD", capture, status=(0, 1))

    def test_lint(self):
        self.assertEqual(self.findings(SUBSCRIPTION, ASSIGNMENT), [])
        other = SUBSCRIPTION.replace(TOPIC, b"others".hex())
        for kind, digits, words in MISTAKES:
            (finding,) = self.findings(*((digits, ASSIGNMENT) if kind == "subscription" else (other, digits)))
            self.assertIn(words, finding["message"])

    def test_decode(self):
        for kind, digits, words in MISTAKES:
            self.run_kparse("decode", "--payload", f"consumer-{kind}", digits.replace(" ", ""), status=1)
            self.assertIn(words, self.said)

    def test_the_leader_returns_the_subscription(self):
        (finding,) = self.findings(SUBSCRIPTION, SUBSCRIPTION)
        self.assertIn("has the bytes of that member's subscription", finding["message"])
        self.assertEqual(finding["severity"], "error")

    def test_a_payload_that_only_ends_early_is_not_taken_for_the_other(self):
        for subscription, assignment in (SUBSCRIPTION, ASSIGNMENT[:-9]), ("0001 00000000 ffffffff", ASSIGNMENT):
            (finding,) = self.findings(subscription, assignment)
            self.assertRegex(finding["message"], r"sends ends before \w+\. Java")


if __name__ == "__main__":
    unittest.main()
