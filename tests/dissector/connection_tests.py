# SPDX-License-Identifier: GPL-2.0-or-later
"""Saving filtered packets, TCP's preferences, claiming connections, and connections that began before the capture."""

import json
import os
import subprocess

import expect


def messages(c, path):
    """The whole messages of a capture, without what depends on the packets around them."""
    return [
        (line["client"], line["kind"], line.get("correlationId"), line["size"], line.get("api"))
        for line in expect.dump(c.kparse, path)
        if line["kind"] in ("request", "response") and "error" not in line
    ]


def save(c, path, *options):
    saved = c.scratch("saved.pcapng")
    c.check_run(c.shark.run("-n", "-r", c.shark.readable(path), *options, "-w", c.shark.inside(saved)))
    return saved


def test_filter_and_save(c):
    filters = {
        "kafka": lambda kind, api: True,
        'kparse.request && kparse.api == "Produce"': lambda kind, api: (kind, api) == ("request", "Produce"),
        'kparse.response && kparse.api == "Fetch"': lambda kind, api: (kind, api) == ("response", "Fetch"),
    }
    names = ("java-4.3-headers-lz4.pcap", "kafka-0.8-message-sets.pcap", "librdkafka-snappy-ipv6.pcap")
    real = [p for p in c.shared_captures("real/clients") if os.path.getsize(p) < 300_000][:6]
    for path in [*map(c.sample, names), *real]:
        everything = messages(c, path)
        for display_filter, selects in filters.items():
            selected = {m for m in everything if selects(m[1], m[4])}
            assert selected or path in real, (path, display_filter)
            lost = selected - set(messages(c, save(c, path, "-2", "-Y", display_filter)))
            assert not lost, f"{path}, {display_filter}: {sorted(lost, key=str)[:3]}"


def test_save_after_a_hole(c):
    path = c.craft("hole.pcapng", {"steps": [produce(10), {"gap": 30}, produce(5000)]})
    assert len(messages(c, path)) == 4
    assert messages(c, save(c, path, "-2", "-Y", "kafka")) == messages(c, path)


def produce(size):
    partition = {"records": [{"records": [{"value": "v" * size}]}]}
    body = {"acks": 1, "topicData": [{"name": "orders", "partitionData": [partition]}]}
    return {"request": "Produce", "version": 7, "body": body, "answer": {}}


def test_tcp_preferences_are_left_alone(c):
    """Out-of-order segments are decoded all the same. Lua reads the preference while the capture is open."""
    trouble = {"reorder": 0.3, "retransmit": 0.2}
    connections = [
        {"steps": [produce(5000)] * 10, "trouble": trouble, "server": server, "client": client}
        for server, client in (("10.0.0.9:9092", "10.0.0.1:50000"), ("[2001:db8::9]:9092", "[2001:db8::1]:50000"))
    ]
    path = c.craft("reordered.pcapng", {"connections": connections})
    assert c.count(path, "tcp.analysis.out_of_order || tcp.analysis.retransmission") > 10
    script = c.scratch("watch.lua")
    with open(script, "w") as file:
        file.write('Listener.new().packet = function() print(get_preference("tcp.reassemble_out_of_order")) end')
    done = c.shark.run("-q", "-r", c.shark.readable(path), "-X", f"lua_script:{c.shark.readable(script)}")
    assert set(done.stdout.split()) == {"false"}, done.stdout[:200] + done.stderr
    for options in ((), ("-2",), ("-2", "-o", "tcp.reassemble_out_of_order:TRUE")):
        rows = c.fields(path, "kparse.record.valueLength", options=options, filter="kparse.record.valueLength")
        assert ",".join(row[0] for row in rows) == ",".join(["5000"] * 20), (options, rows)


def test_client_port_of_another_protocol(c):
    """Wireshark gives port 44818 to EtherNet/IP and 34980 to EtherCAT."""
    for ports in ((50000, 44818, 34980), (44818, 50000, 34980)):
        for handshake in (True, False):
            connections = [
                {
                    "client": f"10.0.0.1:{port}",
                    "server": "10.0.0.9:29092",
                    "begin": f"{n + 1}s",
                    "handshake": handshake,
                    "steps": [produce(3000)] * 2,
                }
                for n, port in enumerate(ports)
            ]
            path = c.craft("ports.pcapng", {"connections": connections})
            for options in ((), ("-2",)):
                found = [c.count(path, f, *options) for f in ("kparse.record.value", "kparse.request_in")]
                assert found == [6, 6], (ports, handshake, options, found)
    assert c.count(path, "kparse && tcp.port == 34980", "-d", "tcp.port==34980,http") == 0, "Decode As comes first"


def test_builtin_is_announced(c):
    path = c.craft("builtin.pcapng", {"server": "10.0.0.9:29092", "steps": [produce(10)]})
    done = c.shark.run("-r", c.shark.readable(path), "-d", "tcp.port==29092,kafka", "-Y", "kparse.builtin")
    assert len(done.stdout.splitlines()) == 2, done.stdout
    assert done.stderr.count(",kparse") == 1, done.stderr
    chosen = ("-d", "tcp.port==29092,kparse", "-o", "kparse.give_way:TRUE")
    assert c.count(path, "kparse.builtin", *chosen) == 0, "the preference asks for the built-in dissector"


def test_open_connections(c):
    """The second pass shows each message where the command has it, with the same response time."""
    paths = []
    for name in ("java-4.3-headers-lz4.pcap", "kafka-0.8-message-sets.pcap", "group-rebalance.pcap.gz"):
        for first in (21, 24, 62, 82, 101):
            paths.append(c.scratch(f"{first}-{name[:6]}.pcapng"))
            subprocess.run(["editcap", c.sample(name), paths[-1], f"1-{first - 1}"], check=True)
    c.compare(paths, two_pass=True, strict=True)
    moved = [p for p in paths if c.fields(p, "kparse.length") != c.fields(p, "kparse.length", options=["-2"])]
    assert moved, "no message was recognised late, so this test shows nothing"
    report = subprocess.run([c.kparse, "report", "--format", "json", moved[0]], capture_output=True, check=True)
    rows = c.fields(moved[0], "kparse.request", options=["-2"], filter="kparse.request")
    assert sum(len(row[0].split(",")) for row in rows) == json.loads(report.stdout)["seen"]["requests"]
