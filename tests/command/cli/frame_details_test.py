# SPDX-License-Identifier: MIT
"""What `kparse frames` says about the ends of connections, the client of an error, and the offsets of a Fetch."""

import json
import struct
import unittest

from kit.kparse_case import SAMPLES, KparseCase

FIN, SYN, RST, ACK = 1, 2, 4, 16
LIST_GROUPS = {"request": "ListGroups", "version": 0, "body": {}}
ANSWERED = {**LIST_GROUPS, "answer": {}}
DENIED = {**LIST_GROUPS, "answer": {"errorCode": 31}}
REQUEST = struct.pack(">ihhih3s", 13, 16, 0, 1, 3, b"app")
RESPONSE = struct.pack(">iihi", 10, 1, 0, 0)
HANDSHAKE = [("client", SYN, b""), ("server", SYN | ACK, b""), ("client", ACK, b"")]


def pcap(segments, port=9092, without=()):
    """One connection with a packet each second. A segment is its sender, its flags and its bytes."""
    ends = {"client": (b"\x0a\0\0\x01", 50000), "server": (b"\x0a\0\0\x09", port)}
    sent = {"client": 1000, "server": 5000}
    out = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, 101)
    for index, (side, flags, data) in enumerate(segments):
        other = "server" if side == "client" else "client"
        tcp = struct.pack(">HHIIBBHI", ends[side][1], ends[other][1], sent[side], sent[other], 80, flags, 65535, 0)
        ip = struct.pack(">BBHHHBBH", 0x45, 0, 40 + len(data), index + 1, 0, 64, 6, 0) + ends[side][0] + ends[other][0]
        sent[side] += len(data) + bool(flags & (SYN | FIN))
        if index not in without:
            out += struct.pack("<IIII", 1_800_000_000 + index, 0, 40 + len(data), 40 + len(data)) + ip + tcp + data
    return out


def fetch(offsets, high_watermark=None, session=(0, -1), granted=0):
    topics = [{"topic": "jobs", "partitions": [{"partition": p, "fetchOffset": o} for p, o in offsets.items()]}]
    partitions = [
        {"partitionIndex": p, "highWatermark": high_watermark or o, "records": []} for p, o in offsets.items()
    ]
    return {
        "request": "Fetch",
        "version": 12,
        "body": {"sessionId": session[0], "sessionEpoch": session[1], "topics": topics if offsets else []},
        "answer": {"sessionId": granted, "responses": [{"topic": "jobs", "partitions": partitions}] if offsets else []},
    }


class Count(KparseCase):
    def test_bytes_lost_before_the_last_line_are_reported(self):
        capture = self.craft("a.pcapng", {"steps": [ANSWERED, {"gap": 100}, *[ANSWERED] * 200]})
        for command in ("frames", "dump"):
            self.run_kparse(command, "--count", "50", capture)
            self.assertIn("not seen: 100 bytes lost in 1 connection", self.said)

    def test_the_unread_rest_is_no_loss(self):
        capture = self.craft("a.pcapng", {"handshake": False, "steps": [ANSWERED] * 200})
        self.run_kparse("frames", "--count", "1", capture)
        self.assertEqual(self.said, "")


class Ends(KparseCase):
    def ends(self, capture, *args):
        lines = self.lines("frames", "--ends", "--format", "ndjson", *args, capture)
        return [(e["how"], e["from"], e["unanswered"]) for e in lines if e["kind"] == "end"]

    def test_who_and_how(self):
        for close, how in (("fin", "closed"), ("reset", "reset")):
            for side in ("client", "server"):
                steps = [ANSWERED, {**LIST_GROUPS, "pipelined": True}, LIST_GROUPS]
                capture = self.craft("a.pcapng", {"close": close, "closedBy": side, "steps": steps})
                self.assertEqual(self.ends(capture), [(how, side, 2)])
                self.assertIn(
                    f"connection {how} by the {side} with 2 requests still unanswered, the oldest ListGroups (craft at",
                    self.run_kparse("frames", capture).splitlines()[-1],
                )

    def test_an_open_connection_has_no_end(self):
        self.assertEqual(self.ends(self.craft("a.pcapng", {"close": "open", "steps": [ANSWERED, LIST_GROUPS]})), [])

    def test_refused_only_at_a_kafka_address(self):
        refused = [("client", SYN, b""), ("server", RST | ACK, b"")]
        self.assertEqual(self.ends(self.file("a.pcap", pcap(refused))), [("refused", "server", 0)])
        other = self.file("b.pcap", pcap(refused, port=5432))
        self.assertEqual(self.ends(other), [])
        self.assertEqual(self.ends(other, "--port", 5432), [("refused", "server", 0)])

    def test_a_response_in_the_packet_of_the_fin_comes_first(self):
        capture = self.file("a.pcap", pcap([*HANDSHAKE, ("client", ACK, REQUEST), ("server", ACK | FIN, RESPONSE)]))
        lines = self.lines("frames", "--ends", "--format", "ndjson", capture)
        self.assertEqual([line["kind"] for line in lines], ["request", "response", "end"])
        self.assertEqual(lines[-1]["unanswered"], 0)

    def test_an_idle_connection_from_before_the_capture(self):
        capture = self.file("a.pcap", pcap([("server", ACK | FIN, b""), ("client", ACK | FIN, b"")]))
        (end,) = self.lines("frames", "--ends", "--format", "ndjson", capture)
        self.assertEqual((end["from"], end["server"]), ("server", "10.0.0.9:9092"))

    def test_a_lost_fin_or_response_accuses_no_one(self):
        exchange = [*HANDSHAKE, ("client", ACK, REQUEST), ("server", ACK, RESPONSE)]
        segments = [*exchange, ("client", ACK | FIN, b""), ("server", ACK | FIN, b"")]
        self.assertEqual(self.ends(self.file("a.pcap", pcap(segments, without=[4]))), [("closed", "client", 0)])
        text = self.run_kparse("frames", self.file("b.pcap", pcap(segments, without=[5])))
        self.assertIn("the client, which may have closed it first", text)

    def test_a_reset_without_effect(self):
        segments = [*HANDSHAKE, ("client", ACK, REQUEST), ("server", RST | ACK, b""), ("server", ACK, RESPONSE)]
        self.assertEqual([end[0] for end in self.ends(self.file("a.pcap", pcap(segments)))], ["reset", "continued"])

    def test_filters_do_not_change_an_end(self):
        waiting = [*HANDSHAKE, ("client", ACK, REQUEST), ("server", ACK, b"")]
        capture = self.file("a.pcap", pcap([*waiting, ("client", ACK | FIN, b""), ("server", ACK | FIN, b"")]))
        for args in (["--from", "+3500ms"], ["--client", "app"], ["--errors"]):
            self.assertEqual(self.ends(capture, *args), [("closed", "client", 1)], args)
        for args in (["--from", "+5500ms"], ["--client", "other"], ["--count", 1]):
            self.assertEqual(self.ends(capture, *args), [], args)
        self.run_kparse("frames", "--ends", "--api", "Fetch", capture, status=2)

    def test_data_formats_and_errors_need_the_option(self):
        capture = self.craft("a.pcapng", {"close": "reset", "steps": [DENIED]})
        self.assertEqual(len(self.lines("frames", "--format", "ndjson", capture)), 2)
        self.assertEqual(len(self.run_kparse("frames", "--format", "csv", capture).splitlines()), 3)
        self.assertIn(",reset,0,true", self.run_kparse("frames", "--ends", "--format", "csv", capture))
        self.assertNotIn("reset", self.run_kparse("frames", "--errors", capture))
        self.assertEqual(self.ends(self.craft("b.pcapng", {"steps": [DENIED]}), "--errors"), [])

    def test_threads(self):
        for capture in ("group-rebalance.pcap.gz", "lost-packets.pcap"):
            one, four = (self.run_kparse("frames", "--threads", n, SAMPLES / capture) for n in (1, 4))
            self.assertEqual(one, four)


class Messages(KparseCase):
    def test_an_error_names_the_client_of_its_request(self):
        steps = [{**DENIED, "clientId": "first", "pipelined": True, "took": "1s"}, {**DENIED, "clientId": "second"}]
        script = {"connections": [{"steps": steps}, {"begin": "5s", "clientId": None, "steps": [DENIED]}]}
        capture = self.craft("a.pcapng", script)
        lines = self.run_kparse("frames", "--errors", capture).splitlines()[1:]
        for line, client in zip(lines, (" first ", " second ", " 10.0.0.1:"), strict=True):
            self.assertIn(client, line)
        rows = self.lines("frames", "--errors", "--from", "+500ms", "--format", "ndjson", capture)
        self.assertEqual([row.get("requestClientId") for row in rows], ["first", "second", None])

    def listing(self, *steps):
        self.capture = self.craft("a.pcapng", {"close": "open", "steps": steps})
        return self.run_kparse("frames", self.capture).splitlines()[1:]

    def test_stuck_and_idle(self):
        asked, stuck, _, idle = self.listing(fetch({0: 500}, 520), fetch({0: 520}))
        self.assertTrue(asked.endswith("jobs  partition 0 at offset 500"), asked)
        self.assertTrue(stuck.endswith("no records at jobs-0@500, below the high watermark 520"), stuck)
        self.assertTrue(idle.endswith("jobs  high watermark 520"), idle)
        rows = self.lines("frames", "--format", "ndjson", self.capture)
        self.assertEqual(
            [(row["fetchOffset"], row.get("highWatermark")) for row in rows],
            [(500, None), (500, 520), (520, None), (520, 520)],
        )

    def test_several_partitions(self):
        asked, _ = self.listing(fetch({0: 5, 1: 6, 2: 7, 3: 8}))
        self.assertTrue(asked.endswith("4 partitions  at 0@5 1@6 2@7 …"), asked)
        self.assertNotIn("fetchOffset", json.dumps(self.lines("frames", "--format", "ndjson", self.capture)))

    def test_a_session(self):
        lines = self.listing(
            fetch({0: 5, 1: 6}, session=(0, 0), granted=7),
            fetch({1: 9}, session=(7, 1), granted=7),
            fetch({}, session=(7, 2), granted=7),
            fetch({}, session=(8, 40), granted=8),
        )
        self.assertTrue(lines[2].endswith("incremental  partition 1 at offset 9"), lines[2])
        self.assertTrue(lines[4].endswith("session unchanged  at jobs-0@5 jobs-1@9"), lines[4])
        self.assertTrue(lines[6].endswith("session unchanged"), lines[6])


if __name__ == "__main__":
    unittest.main()
