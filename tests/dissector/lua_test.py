# SPDX-License-Identifier: GPL-2.0-or-later
"""The Lua dissector in tshark. tests/agreement/lua.py compares its decoding with Kafka's."""

import csv
import gzip
import random
import re
import struct
from pathlib import Path

import craft
import traffic
from lua_case import SAMPLES, LuaCase, batch, main, produce, record_of, zstd_frame
from lua_wireshark import ROOT

NO_WARNINGS = ("-o", "kparse.loss_warnings:FALSE")


class Lua(LuaCase):
    def test_the_profile_works(self):
        profile = ROOT / "dissector/profile"
        buttons = {row[1]: row[2] for row in csv.reader((profile / "dfilter_buttons").read_text().splitlines()[1:])}
        colours = re.findall("^@.*?@(.*?)@", (profile / "colorfilters").read_text(), re.M)
        capture = self.crafted(traffic.produce([{"records": [{"headers": [["a", "b"]]}]}], error=6))
        self.shark.read(capture, "-Y", " || ".join(f"({text})" for text in [*buttons.values(), *colours]))
        for text, side in [(buttons["Headers"], "Request"), (buttons["Errors"], "Response")]:
            self.assertRegex(self.shark.read(capture, "-Y", f"({text}) && {buttons['Kafka']}"), f"^.*v7 {side}.*\n$")

    def test_headers_as_fields(self):
        config = Path(self.shark.folder("home/.config/wireshark"))
        (config / "kparse_header_fields").write_text('\ufeff# Mine\r\n"traceparent","The trace"\r\n  tag \r\n"a b",""')
        Path(self.shark.folder("home/.config/wireshark/profiles/Kafka"), "kparse_header_fields").write_text("x.y\n")
        headers = [["traceparent", "00-ab"], ["tag", {"hex": "00ff"}], ["a b", None], ["x.y", "é"]]
        capture = self.crafted(traffic.produce([{"records": [{"headers": headers}]}]))
        names = [word for name in ("traceparent", "tag_", "a_b", "x.y") for word in ("-e", "kparse.header." + name)]
        self.assertEqual(self.shark.read(capture, "-Y", "kparse.record", "-T", "fields", *names), "00-ab\t00ff\t\té\n")

    def test_sasl_tokens_are_redacted(self):
        craft.sasl(self.path)
        self.assert_redacted(self.path)
        self.assert_redacted(self.path + ".raw")

    def test_a_misplaced_password_is_redacted(self):
        token = struct.pack(">i", 14) + b"\0bob\0" + craft.SECRET.encode()
        for requests in ([token], [craft.request(17, 0, 1, craft.text("PLAIN")), token]):
            self.assert_redacted(self.send(*requests))
            self.assertEqual(len(self.shark.values(self.path, "kparse.sasl_token")), 1)
        self.assert_redacted(self.send(craft.request(36, 0, 1, b"", client="craft" + token.decode())))

    def test_pairs_on_reused_ports_and_with_one_correlation_id(self):
        pcap = craft.Pcap(self.path)
        pcap.send(0, craft.request(18, 0, 1, b""))
        pcap.seq, pcap.time = [900000, 700000], pcap.time + 5_000_000
        pcap.packet(0, b"", 2)
        pcap.packet(1, b"", 0x12)
        for _ in range(2):
            pcap.send(0, craft.request(16, 0, 1, b""))
        responses = craft.response(1, bytes(6)) * 2
        pcap.send(1, responses[:9])
        pcap.send(1, responses[9:])
        pcap.close()
        self.assertEqual(self.shark.values(self.path, "kparse.request_in", "-2"), ["6", "7"])

    def test_http_is_left_alone(self):
        self.assertEqual(self.shark.values(self.send(b"GET / HTTP/1.1\r\n\r\n"), "http.request.method"), ["GET"])

    def test_a_broken_batch_spares_the_next(self):
        record = gzip.compress(b"\x0e\0\0\0\1\2v\0")
        capture = self.send(produce(1, batch(1, bytes(70000)) + batch(1, record)))
        self.assertEqual(self.shark.values(capture, "kparse.record.value.text"), ["v"])

    def test_configs_are_redacted_as_documented(self):
        words = re.search(r"whose name contains(.*?), except", (ROOT / "docs/security.md").read_text())[1]
        names = [f"a.{word}" for word in re.findall("`(.*?)`", words)] + ["SSL_KEYSTORE_KEY"]
        configs = [{"name": name, "value": craft.SECRET} for name in names]
        configs += [{"name": "b", "value": craft.SECRET, "isSensitive": True, "synonyms": [{"value": craft.SECRET}]}]
        answer = {"results": [{"configs": [*configs, {"name": "DelegationTokenManager", "value": "INFO"}]}]}
        capture = self.crafted({"request": "DescribeConfigs", "version": 4, "answer": answer})
        self.assert_redacted(capture)
        self.assertIn("INFO", self.shark.values(capture, "kparse.DescribeConfigsResponse.results.configs.value"))

    def test_secrets_inside_other_bytes_are_redacted(self):
        config = craft.text("ssl.key.password") + craft.text(craft.SECRET)
        alter = struct.pack(">ib", 1, 4) + craft.text("1") + struct.pack(">i", 1) + config + b"\0"
        inner = craft.request(33, 0, 1, alter)[4:]
        self.assert_redacted(self.send(craft.request(58, 0, 1, b"\0" + bytes([len(inner) + 1]) + inner + b"\0\1\0")))
        self.assert_redacted(self.send(craft.request(33, 0, 1, alter[:-1])))
        record = b"\1\4\0\4\x021\x11ssl.key.password\x0a" + craft.SECRET.encode() + b"\0"
        batches = [{"records": [{"value": {"hex": record.hex()}}]}]
        self.assert_redacted(self.crafted(traffic.fetch(batches, topic="__cluster_metadata")))

    def test_ports(self):
        craft.metadata(self.path, 29092)
        for options, count in [
            ([], 6),
            (["-o", "kparse.heuristic:FALSE"], 0),
            (["-o", "kparse.heuristic:FALSE", "-o", "kparse.tcp.port:9092,29000-29100"], 6),
            (["-o", "kparse.heuristic:FALSE", "-d", "tcp.port==29092,kparse"], 6),
        ]:
            self.assertEqual(len(self.shark.values(self.path, "kparse.api", *options)), count, options)
        craft.metadata(self.path, 9092)
        self.assertEqual(self.shark.values(self.path, "kparse.api", "-o", "kparse.give_way:TRUE"), [])
        self.assertEqual(len(self.shark.values(self.path, "kafka.len", "-o", "kparse.give_way:TRUE", "-Y", "kafka")), 6)

    def test_decode_as_kafka_is_announced(self):
        craft.metadata(self.path, 29092)
        choice = ("-d", "tcp.port==29092,kafka")
        for options, warns in [((), True), (NO_WARNINGS, True), (("-o", "kparse.give_way:TRUE"), False)]:
            done = self.shark.run("-r", self.shark.readable(self.path), *choice, *options, "-Y", "kparse.builtin")
            self.assertEqual(done.stderr.count("-d tcp.port==29092,kparse"), warns, options)
            self.assertEqual(done.stdout.count("Metadata"), 6 * warns, options)

    def test_exported_pdus_of_the_built_in_dissector_are_announced(self):
        pdu = struct.pack(">HH8sI", 12, 8, b"kafka", 0) + craft.request(18, 0, 1, b"")
        header = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, 252)
        Path(self.path).write_bytes(header + struct.pack("<4I", 0, 0, len(pdu), len(pdu)) + pdu)
        self.assertIn("original capture", str(self.messages(self.path, "-Y", "kparse.builtin")))

    def test_no_tree_is_built(self):
        """That would double the time of any capture. Another script sees whether TCP's fields are filled."""
        probe = Path(self.shark.folder("home/.local/lib/wireshark/plugins"), "probe.lua")
        probe.write_text("""local probe = Proto("probe", "Probe")
            function probe.dissector(_, _, tree) print(tree:referenced(Dissector.get("tcp"))) end
            register_postdissector(probe)""")
        craft.metadata(self.path, 9092)
        for options, expected in [((), "false"), (("-Y", "tcp.seq"), "true")]:
            self.assertEqual(set(re.findall("true|false", self.shark.read(self.path, *options))), {expected})

    def test_info_has_ids_without_a_name(self):
        capture = self.crafted(traffic.fetch([{"records": [{}]}], topic=traffic.TOPIC_ID))
        self.assertIn(f" · {traffic.TOPIC_ID} [0] · 1 record", self.shark.read(capture))

    def test_tls_on_any_port(self):
        source = ROOT / "tests/data/captures/tls/tls13-kp-chacha20-poly1305-sha256"
        keys = ("-o", "tls.keylog_file:" + self.shark.readable(f"{source}.keylog.txt"))
        requests = len(gzip.decompress(Path(f"{source}.requests.jsonl.gz").read_bytes()).splitlines())
        port = self.shark.values(f"{source}.pcap", "tcp.dstport", "-Y", "tls.handshake.type == 1")[0]
        tls = ["-o", "kparse.heuristic:FALSE", "-d", f"tcp.port=={port},tls", "-d"]
        self.assertIn(
            f"-d tls.port=={port},kparse", str(self.messages(f"{source}.pcap", *keys, *tls, f"tls.port=={port},kafka"))
        )
        decode_as = [*tls, f"tls.port=={port},kparse"]
        for options in ([], ["-2"], ["-o", f"kparse.tcp.port:{port}"], decode_as):
            self.assertEqual(len(self.shark.values(f"{source}.pcap", "kparse.request", *keys, *options)), requests)

    def test_a_connection_that_was_open(self):
        """From any byte on, all later messages are found, and no others."""
        rng = random.Random(1)
        requests = [produce(n, batch(0, bytes(rng.choice(b"\0\0\0\1\7a") for _ in range(300)))) for n in range(4)]
        for cut in (1, 4, 9, 30, 200, len(requests[0]) - 3):
            stream = b"".join(requests)[cut:]
            capture = self.send(*(stream[at : at + 500] for at in range(0, len(stream), 500)))
            for passes in ([], ["-2"]):
                self.assertEqual(self.shark.values(capture, "kparse.correlation_id", *passes), ["1", "2", "3"], cut)

    def test_a_broker_is_not_taken_for_the_client(self):
        # With the correlation id 1, this Fetch v0 response begins like a Produce v1 request of the client "orders".
        body = struct.pack(">ii", 1, 1) + craft.text("orders") + struct.pack(">iihqi", 1, 0, 0, 0, 2000) + bytes(2000)
        pcap = craft.Pcap(self.path)
        pcap.send(1, struct.pack(">i", len(body)) + body)
        pcap.send(0, craft.request(18, 0, 2, b""))
        pcap.close()
        self.assertEqual(self.shark.values(self.path, "kafka.client_id", "-Y", "kafka.client_id"), ["craft"])

    def test_bombs_are_refused(self):
        lz4 = b"\x1fa\1\0" + b"\xff" * 20000 + b"\0\0"
        bombs = [
            gzip.compress(bytes(5 << 20))[:-4] + b"\1\0\0\0",
            b"\1\0a" + b"\xfe\1\0" * 50000,
            b"\4\x22\x4d\x18\x60\x70\0" + struct.pack("<I", len(lz4)) + lz4 + bytes(4),
            b"\x28\xb5\x2f\xfd\0\x58" + b"\2\0\x10a" * 10000 + b"\3\0\x10a",
        ]
        capture = self.send(*(produce(n, batch(n, bomb)) for n, bomb in enumerate(bombs, 1)))
        found = self.messages(capture, "-o", "kparse.max_uncompressed:1", "-Y", "kparse.limit")
        self.assertEqual(sum("kparse.max_uncompressed" in text for text in found), 4, found)

    def test_bad_bytes_are_named(self):
        for request, name, text in [
            (craft.request(3, 1, 1, struct.pack(">i", 9)), "malformed", "Topics has 9 elements"),
            (craft.request(18, 3, 1, b"\0\xff\xff\xff\xff\x0f"), "malformed", "needs 4294967294 bytes"),
            (craft.request(3, 9, 1, b"\0\xff\xff\xff\xff\x0f"), "malformed", "has 4294967294 elements"),
            (craft.request(3, 99, 1, b""), "unknown", "Version 99"),
            (craft.request(999, 0, 1, b""), "unknown", "API key 999"),
            (produce(1, batch(0, b"\x0c\0\0\0\x10\0\0")), "batch.unreadable", "Record 0: The key needs 8 bytes"),
            (produce(1, batch(2, b"\5\0")), "batch.unreadable", "ends early"),
            (produce(1, batch(7, b"x")), "batch.unreadable", "codec 7"),
            (produce(1, batch(0, b"", 0)), "batch.crcBad", "CRC"),
        ]:
            found = self.messages(self.send(request), "-o", "kparse.verify_crc:TRUE", "-Y", "kparse." + name)
            self.assertIn(text, str(found))

    def test_labels_have_headers(self):
        records = [{"value": "v", "headers": [["a", "b"], ["c", None]] * count} for count in (1, 2)]
        tree = self.shark.read(self.crafted(traffic.produce([{"records": records}])), "-O", "kparse")
        self.assertEqual(re.findall("· (a=.*) · value v", tree), ["a=b, c=null", "a=b, c=null, a=b, c=null"])

    def test_batches_share_a_byte_tab(self):
        values = [b"v%d" % n for n in range(30)]
        for codec, compress in [(1, gzip.compress), (4, zstd_frame)]:
            batches = [batch(codec, compress(record_of(value))) for value in values]
            capture = self.send(produce(1, batch(codec, b"broken") + b"".join(batches)))
            self.assertEqual(self.shark.values(capture, "kparse.record.value", "-V"), [one.hex() for one in values])
            self.assertIn(self.shark.read(capture, "-Vx").count(" bytes):\n"), (2, 4))
            self.assertLessEqual(self.shark.read(capture, "-x").count(" bytes):\n"), 5)

    def test_a_client_port_of_another_protocol(self):
        plain = Path(self.send(produce(1, batch(0, record_of(b"v"))), port=9093)).read_bytes()
        taken = plain.replace(struct.pack(">H", 40000), struct.pack(">H", 44818))
        for passes in ([], ["-2"]):
            Path(self.path).write_bytes(plain + taken[24:])
            self.assertEqual(self.shark.values(self.path, "kparse.record.value.text", *passes), ["v", "v"])
            Path(self.path).write_bytes(taken + plain[24:])
            # Since Wireshark 4.4, the dissector of that port declines these bytes.
            lost = len(self.shark.values(self.path, "kparse.record.value.text", *passes)) < 2
            self.assertEqual("tcp.try_heuristic_first" in str(self.messages(self.path, *passes)), lost)
        self.assertEqual(len(self.shark.values(self.path, "kparse.api", "-o", "tcp.try_heuristic_first:TRUE")), 2)

    def test_random_damage(self):
        self.assertGreater(craft.damage(sorted(map(str, SAMPLES.glob("*.pcap"))), self.path, 1, 3), 20)
        self.assertTrue(self.messages(self.path, "-2", "-Y", "kparse.malformed"))
        self.assertNotRegex(self.shark.read(self.path, "-O", "kparse"), "Lua Error|issector bug")


if __name__ == "__main__":
    main()
