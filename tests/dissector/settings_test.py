# SPDX-License-Identifier: GPL-2.0-or-later
"""No preference of Wireshark's and no network makes a dissector lose, repeat or invent records without a warning.

Both dissectors are compared with `kparse records`. The class Wide takes many minutes, and has a test of its own.
"""

import base64
import ipaddress
import json
import os
import re
import struct
import subprocess
from collections import Counter
from datetime import datetime
from pathlib import Path

from lua_case import PLUGIN, ROOT, LuaCase, main
from lua_wireshark import LuaWireshark

CAPTURES = ROOT / "tests/data/captures"
# Names come only from the capture's DNS answers and from a hosts file.
RESOLVE = ("-N", "nd", "-o", "nameres.use_external_name_resolver:FALSE")
TCP = [
    "tcp.desegment_tcp_streams:FALSE",
    "tcp.check_checksum:TRUE",
    "tcp.reassemble_out_of_order:TRUE",
    "tcp.analyze_sequence_numbers:FALSE",
    "tcp.relative_sequence_numbers:FALSE",
    "tcp.no_subdissector_on_error:FALSE",
    "tcp.try_heuristic_first:TRUE",
    "tcp.fastrt_supersedes_ooo:FALSE",
]
IP = "ip.defragment:FALSE ipv6.defragment:FALSE ip.check_checksum:TRUE ip.tso_support:FALSE ip.try_heuristic_first:TRUE"
RAW_IP = 101


def options_of(preferences):
    return tuple(word for preference in preferences for word in ("-o", preference))


def command(*arguments):
    done = subprocess.run([os.environ["KPARSE"], *arguments], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 3), done.stderr
    return done.stdout


def records_of(capture, *options):
    return [json.loads(line) for line in command("records", "--format", "ndjson", *options, capture).splitlines()]


def bytes_of(value):
    if isinstance(value, dict):
        return base64.b64decode(value["base64"])
    return None if value is None else value.encode()


def content(record):
    headers = tuple((name, bytes_of(value)) for name, value in record["headers"])
    return record["partition"], bytes_of(record["key"]), bytes_of(record["value"]), headers


def contents(records):
    """Topics and offsets are left out, because a single pass may learn them too late."""
    known = (record for record in records if not record.get("unmatched") and not record.get("unverified"))
    return Counter(content(record) for record in known if not record.get("control"))


def hosts_of(records):
    return sorted({record[end].rpartition(":")[0].strip("[]") for record in records for end in ("client", "server")})


def dns_answer(name, host):
    address = ipaddress.ip_address(host).packed
    question = bytes([len(name)]) + name.encode() + b"\0" + struct.pack(">HH", 1 if len(address) == 4 else 28, 1)
    dns = struct.pack(">6H", 1, 0x8180, 1, 1, 0, 0) + question * 2 + struct.pack(">IH", 60, len(address)) + address
    udp = struct.pack(">4H", 53, 40000, 8 + len(dns), 0) + dns
    return struct.pack(">BBHIBBH", 0x45, 0, 20 + len(udp), 0, 64, 17, 0) + bytes([192, 0, 2, 1, 192, 0, 2, 2]) + udp


def name_packets(records):
    """DNS answers that name all hosts, just before the first record and the one in the middle."""
    for index, record in enumerate((records[0], records[len(records) // 2])):
        microseconds = round(datetime.fromisoformat(record["time"]).timestamp() * 10**6) - 1
        for number, host in enumerate(hosts_of(records)[index::2]):
            packet = dns_answer(f"host-{index}-{number}", host)
            yield struct.pack("<4I", *divmod(microseconds, 10**6), len(packet), len(packet)) + packet


class SettingsCase(LuaCase):
    def setUp(self):
        super().setUp()
        self.sharks = {"Lua": self.shark}
        if PLUGIN:
            self.sharks["plugin"] = self.enterContext(LuaWireshark(PLUGIN))

    def prepare(self, names, *options):
        """Merges these captures with DNS answers. Returns their records, and the settings to try."""
        captures = [CAPTURES / name for name in names]
        records = [records_of(capture, *options) for capture in captures]
        self.assertTrue(all(records))
        dns, self.hosts = Path(self.path + ".dns"), Path(self.path + ".hosts")
        header = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 262144, RAW_IP)
        in_order = sorted(records, key=lambda some: some[0]["time"])
        dns.write_bytes(header + b"".join(packet for some in in_order for packet in name_packets(some)))
        subprocess.run(["mergecap", "-I", "none", "-w", self.path, *captures, dns], check=True)
        everything = [record for some in records for record in some]
        self.hosts.write_text("".join(f"{host} same-name\n" for host in hosts_of(everything)))
        return contents(everything)

    def settings(self, shark):
        yield from ((), options_of(IP.split()), RESOLVE, (*RESOLVE, "-H", shark.readable(self.hosts)))
        yield from (options_of([preference]) for preference in TCP)
        yield options_of(TCP)

    def compare(self, names, may_warn=False, keys=None):
        """Unless the dissectors `may_warn`, they must show all records."""
        expected = self.prepare(names, *(("--keylog", CAPTURES / keys) if keys else ()))
        for dissector, shark in self.sharks.items():
            decrypt = ("-o", "tls.keylog_file:" + shark.readable(CAPTURES / keys)) if keys else ()
            for options in ((*passes, *setting) for setting in self.settings(shark) for passes in ((), ("-2",))):
                with self.subTest(dissector, captures=names, options=" ".join(options)):
                    found, has_warned = self.shown(shark, *options, *decrypt)
                    self.assertEqual((found - expected).total(), 0, "repeated or invented")
                    if not (may_warn and has_warned):
                        self.assertEqual((expected - found).total(), 0, f"missing, of {expected.total()}")
            # The next capture has the same name.
            for path in self.path, self.hosts:
                copy = Path(shark.root + shark.readable(path))
                if copy != Path(path):
                    copy.unlink()

    def shown(self, shark, *options):
        fields = ("-T", "json", "-e", "kparse.record.json", "-e", "_ws.expert.message")
        done = shark.run("-n", "-r", shark.readable(self.path), *fields, *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(re.findall("(?:Lua Error|Lua: |issector bug).*", done.stdout + done.stderr)[:1], [])
        packets = (packet["_source"]["layers"] for packet in json.loads(done.stdout))
        found = contents(json.loads(text) for packet in packets for text in packet.get("kparse.record.json", []))
        return found, bool(re.search("(?m)^kparse: .*may be missing", done.stderr))

    def counted(self, shark, capture, *options):
        """The records in the header statistics, and the responses in the table of response times."""
        suffix = "".join("," + option for option in options if option != "-2")
        statistics = ("-z", "kparse_headers,tree" + suffix, "-z", "kparse,srt" + suffix)
        text = shark.read(capture, "-q", *statistics, *(option for option in options if option == "-2"))
        calls = re.findall(r"(?m)^ *\d+  \S.*? (\d+)(?: +\d+\.\d{6}){4}", text)
        return int(re.search(r"(?m)^Records +(\d+)", text)[1]), sum(map(int, calls))

    def compare_statistics(self, name, *options):
        capture = CAPTURES / name
        frames = [json.loads(line) for line in command("frames", "--format", "ndjson", capture).splitlines()]
        responses = sum(frame.get("latencyNs") is not None for frame in frames)
        expected = contents(records_of(capture)).total(), responses
        for dissector, shark in self.sharks.items():
            with self.subTest(dissector, capture=name, options=options):
                self.assertEqual(self.counted(shark, capture, *options), expected)


class Quick(SettingsCase):
    def settings(self, shark):
        yield from (RESOLVE, (*RESOLVE, "-H", shark.readable(self.hosts)), options_of(TCP + IP.split()))
        yield from (options_of([preference]) for preference in TCP[:4])

    def test_all_records_under_each_setting(self):
        self.compare(
            ["mangled/swap-nano-reorder.pcap", "mangled/vxlan-overlap.pcap", "real/clients/otel-confluent.pcap"]
        )

    def test_statistics_count_one_side_of_a_nat(self):
        self.compare_statistics("field/kernel-dnat.pcap")
        self.compare_statistics("ordinary/any-thrice.pcap", "-2")

    def test_statistics_count_the_side_that_a_filter_selects(self):
        capture = CAPTURES / "ordinary/any-dnat.pcap"
        servers = set(self.shark.values(capture, "ip.dst", "-Y", "kparse.request"))
        self.assertEqual(len(servers), 2)
        for server in servers:
            self.compare_statistics("ordinary/any-dnat.pcap", "-2", f"ip.addr=={server}")

    def test_statistics_count_two_clients_that_send_the_same(self):
        self.compare_statistics("ordinary/two-clients.pcap")


class Wide(SettingsCase):
    def test_whole_captures(self):
        names = (
            "real/clients/spring-kafka.pcap",
            "real/brokers/k231-sasl-plain-scram512.pcapng",
            "real/brokers/k0811-scala-clients.pcap",
            "real/kafka4/b-txn-tv2.pcap",
            "real/kafka4/b-share-group.pcap",
            "real/network/net-any-both-ends.pcap",
            "real/network/net-gre.pcap",
            "real/security/proxy-v1-haproxy.pcap",
            "field/mtu-a.pcap",
        )
        self.compare(names)

    def test_large_messages_on_a_lossy_network(self):
        self.compare(["real/kafka4/b-lossy-large.pcap"])

    def test_damaged_captures(self):
        for name in "all-at-once-rd", "sll2-drop", "oneway-client":
            self.compare([f"mangled/{name}.pcap"], may_warn=True)

    def test_tls(self):
        name = "tls/tls13-kp-chacha20-poly1305-sha256"
        self.compare([f"{name}.pcap"], may_warn=True, keys=f"{name}.keylog.txt")

    def test_statistics_count_one_side_of_each_kind_of_nat(self):
        for name in "any-dnat", "any-snat", "any-dnat-snat", "any-flannel":
            for passes in (), ("-2",):
                self.compare_statistics(f"ordinary/{name}.pcap", *passes)


if __name__ == "__main__":
    main()
