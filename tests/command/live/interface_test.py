# SPDX-License-Identifier: MIT
"""-i, in a network namespace of the test's own."""

import json
import os
import re
import resource
import shutil
import signal
import socket
import struct
import subprocess
import sys
import time
import unittest
from pathlib import Path

from kit.kparse_case import KPARSE, SAMPLES
from kit.paths import ROOT
from running import RunningCase, read_until

API_VERSIONS = struct.pack(">ihhih4s", 14, 18, 0, 7, 4, b"live")
RESPONSE = struct.pack(">iihi", 10, 7, 0, 0)


class Interface(RunningCase):
    def capture(self, *args, interface="lo", **how):
        process = self.start(*args, "-i", interface, **how)
        read_until(process.stderr, "capturing on")
        return process

    def stop(self, process, status=0):
        process.send_signal(signal.SIGINT)
        return self.end(process, status)

    def connect(self, port=9092):
        with socket.create_server(("127.0.0.1", port)) as listener:
            client = socket.create_connection(("127.0.0.1", port))
            server = listener.accept()[0]
        self.addCleanup(server.close)
        self.addCleanup(client.close)
        return client, server

    def talk(self, times=1, port=9092):
        client, server = self.connect(port)
        for _ in range(times):
            self.exchange(client, server)

    def exchange(self, client, server):
        client.sendall(API_VERSIONS)
        server.recv(100)
        server.sendall(RESPONSE)
        client.recv(100)

    def overflow(self, process):
        process.send_signal(signal.SIGSTOP)
        with socket.socket(type=socket.SOCK_DGRAM) as noise:
            for _ in range(500):
                noise.sendto(bytes(20_000), ("127.0.0.1", 9))
        process.send_signal(signal.SIGCONT)

    def report(self, *captures):
        return json.loads(self.run_kparse("report", "--format", "json", *captures))

    @unittest.skipUnless(shutil.which("kcat") and shutil.which("tcpdump"), "needs kcat and tcpdump")
    def test_counts_are_those_of_tcpdump(self):
        tcpdump = self.start("-i", "any", "-U", "-w", "-", program="tcpdump")
        read_until(tcpdump.stderr, "listening on")
        process = self.capture("report", "--format", "json", "-w", "own.pcapng", interface="any")
        values = "".join(f"value-{n}\n" for n in range(500)).encode()
        producer = ["kcat", "-P", "-b", "127.0.0.1:1", "-X", "test.mock.num.brokers=3", "-t", "t"]
        subprocess.run(producer, input=values, capture_output=True, check=True)
        live = json.loads(self.stop(process))
        # tcpdump loses its last second when it is stopped, so wait until a later packet has come out.
        with socket.socket(type=socket.SOCK_DGRAM) as marker:
            marker.sendto(b"the end", ("127.0.0.1", 9))
        captured = b""
        while b"the end" not in captured:
            captured += tcpdump.stdout.read(1 << 20)
        self.file("tcpdump.pcap", captured)

        def counts(report):
            apis = [(api["api"], api["requests"], api["responses"]) for api in report["apis"]]
            return apis, [(topic["topic"], topic["produced"]["records"]) for topic in report["topics"]]

        self.assertEqual(counts(live)[1], [("t", 500)])
        self.assertEqual(counts(live), counts(self.report("tcpdump.pcap")))
        self.assertEqual(counts(live), counts(self.report("own.pcapng")))

    @unittest.skipUnless(shutil.which("tcpdump"), "needs tcpdump")
    def test_the_pipe_of_the_container_recipes(self):
        page = (ROOT / "docs/capturing.md").read_text("utf-8")
        docker, kubernetes = re.findall(r"^  (timeout 60 tcpdump .*)", page, re.MULTILINE)
        self.assertEqual(docker, kubernetes)
        # Save the id of timeout's process, so that SIGALRM can make it expire once the packets have arrived.
        script = 'kparse() { "$0" "$@"; }; timeout() { echo $BASHPID >timeout.pid; exec timeout "$@"; }; '
        process = self.start("-c", script + docker, KPARSE, program="bash")
        read_until(process.stderr, "listening on")
        self.talk(2, port=9093)
        self.talk(3)
        saved = self.folder / "kafka.pcap"
        while process.poll() is None and not (saved.exists() and saved.read_bytes().count(RESPONSE) >= 3):
            time.sleep(0.05)
        os.kill(int((self.folder / "timeout.pid").read_text()), signal.SIGALRM)
        self.assertIn("3 requests, 3 responses", self.end(process))
        self.assertEqual(len(self.lines("frames", "--format", "ndjson", saved)), 6)

    def test_lines_appear_and_privileges_are_gone(self):
        process = self.capture("frames")
        self.talk()
        read_until(process.stdout, "ApiVersions")
        for task in Path(f"/proc/{process.pid}/task").iterdir():
            status = dict(line.split(":\t", 1) for line in (task / "status").read_text().splitlines() if ":\t" in line)
            self.assertEqual((int(status["CapPrm"], 16), status["NoNewPrivs"]), (0, "1"))
            self.assertNotIn("0", status["Uid"].split())
        self.stop(process)
        self.assertNotIn("not seen", self.said)

    def test_a_connection_that_was_already_open(self):
        client, server = self.connect()
        process = self.capture("frames", "--format", "ndjson")
        self.exchange(client, server)
        read_until(process.stdout, "response")

    def test_count_and_duration_end_it(self):
        process = self.capture("frames", "--format", "ndjson", "--count", 3)
        self.talk(5)
        self.assertEqual(len(self.end(process).splitlines()), 3)
        self.end(self.capture("report", "--duration", "100ms"))

    def test_the_kernel_filters_ports(self):
        process = self.capture("frames", "--port", 9092, "-w", "port.pcapng")
        self.talk(2)
        self.talk(5, port=9093)
        self.stop(process)
        self.assertEqual(len(self.lines("frames", "--format", "ndjson", "port.pcapng")), 4)

    def test_the_wall_clock_reports_a_silent_link(self):
        process = self.capture("lint", "--select", "KP-NO-RESPONSE", "--set", "KP-NO-RESPONSE.no-response-seconds=0.2")
        self.connect()[0].sendall(API_VERSIONS)
        read_until(process.stdout, "got no response")
        self.assertIn("1 warning", self.stop(process))

    def test_kernel_drops_are_reported(self):
        process = self.capture("report", "--format", "json", "--buffer", "1M")
        self.overflow(process)
        not_seen = {entry["what"]: entry["count"] for entry in json.loads(self.stop(process))["seen"]["notSeen"]}
        self.assertGreater(not_seen["kernelDrops"], 400)

    def test_fail_on_does_not_pass_after_drops(self):
        process = self.capture("lint", "--fail-on", "error", "--buffer", "1M")
        self.talk()
        self.overflow(process)
        self.stop(process, status=3)
        self.assertIn("packets were dropped", self.said)

    def test_former_files_last_until_the_capture_starts(self):
        output, recording = self.file("out.txt", "old" * 10_000), self.file("old.pcapng", "old" * 10_000)
        self.run_kparse("lint", "-i", "lo", "-o", output, "-w", recording, "--fail-on", "bogus", status=2)
        self.assertEqual((output.read_text(), recording.read_text()), ("old" * 10_000,) * 2)
        process = self.capture("frames", "--format", "ndjson", "-o", output, "-w", recording)
        self.talk()
        self.stop(process)
        self.assertEqual(len([json.loads(line) for line in output.read_text().splitlines()]), 2)
        self.assertEqual((self.report(recording)["seen"]["notSeen"], recording.stat().st_mode & 0o777), ([], 0o600))

    def test_a_ring_keeps_the_newest_packets(self):
        process = self.capture("report", "-w", "ring.pcapng", "--ring", "3x4K")
        self.talk(200)
        self.talk(1, port=9093)
        self.stop(process)
        files = sorted(self.folder.glob("ring-*"))
        self.assertEqual([file.name for file in files], ["ring-00.pcapng", "ring-01.pcapng", "ring-02.pcapng"])
        self.assertTrue(all(file.stat().st_size <= 4096 for file in files))
        self.assertEqual(len(self.lines("frames", "--format", "ndjson", "--port", 9093, *files)), 2)

    def test_a_full_disk_loses_only_the_recording(self):
        def limit():
            resource.setrlimit(resource.RLIMIT_FSIZE, (3000, 3000))

        process = self.capture("frames", "--format", "ndjson", "-w", "full.pcapng", preexec_fn=limit)
        self.talk(50)
        self.assertEqual(len(self.stop(process, status=3).splitlines()), 100)
        self.assertRegex(self.said, r"\d+ packets were not recorded: File too large")
        self.assertNotIn("damagedFile", [entry["what"] for entry in self.report("full.pcapng")["seen"]["notSeen"]])

    def test_every_command_takes_it(self):
        for args, text in (
            (["dump"], "ApiVersions"),
            (["audit"], "live"),
            (["dump", "--packet", "1-100"], "ApiVersions"),
            (["lint", "--write-baseline", "known.json"], ""),
            (["extract", "--api", "ApiVersions", "small.pcapng"], ""),
            (["decrypt", "plain.pcapng"], ""),
            (["records"], ""),
            (["groups"], ""),
            (["txns"], ""),
            (["trace"], ""),
        ):
            with self.subTest(args):
                process = self.capture(*args)
                self.talk()
                self.assertIn(text, self.stop(process))
        self.assertEqual(len(self.lines("frames", "--format", "ndjson", "small.pcapng")), 2)
        self.assertIn("findings", json.loads((self.folder / "known.json").read_text()))

    def test_diff_compares_a_file_with_it(self):
        self.folder.chmod(0o755)
        shutil.copy(SAMPLES / "java-4.3-headers-lz4.pcap", self.folder / "old.pcap")
        process = self.capture("diff", "old.pcap")
        self.talk()
        self.assertRegex(self.stop(process, status=1), r"Fetch\s+old  3 requests\s+new  0 requests")

    def test_errors(self):
        for args, status, text in (
            (["-i", "nothing0"], 3, "nothing0: no such interface; there are any, lo"),
            (["-i", "lo", "--filter", "prot 1"], 2, "--filter"),
            (["-i", "lo", "port", "9092"], 2, "goes in --filter"),
            (["-i", "lo", "--user", "no-such-user"], 3, "no user 'no-such-user'"),
            (["-i", "lo", "-w", "missing/x.pcapng"], 3, "cannot be created"),
            (["-i", "lo", "-w", "x", "--ring", "1x1M"], 2, "10x100M"),
            (["-i", "lo", "-w", "./same", "-o", "same"], 2, "the same file"),
            (["x.pcap", "--duration", "1s"], 2, "add -i"),
        ):
            with self.subTest(args):
                self.run_kparse("frames", *args, status=status)
                self.assertIn(text, self.said)

    def test_without_permission(self):
        drop = ["setpriv", "--inh-caps=-all", "--ambient-caps=-all", *(["--bounding-set=-all"] * (os.getuid() == 0))]
        done = subprocess.run([*drop, KPARSE, "frames", "-i", "lo"], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 3)
        self.assertIn("setcap cap_net_raw", done.stderr)


def run_in_namespace():
    for options in (["--net"], ["--net", "--map-user=1000", "--map-group=1000", "--keep-caps"]):
        bring_up = ["unshare", *options, "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
        if (
            shutil.which("unshare")
            and subprocess.run([*bring_up, "true"], capture_output=True, check=False).returncode == 0
        ):
            os.execvpe("unshare", [*bring_up, sys.executable, "-B", *sys.argv], {**os.environ, "IN_NAMESPACE": "1"})
    print("skipped: a network namespace cannot be made here")
    sys.exit(77)


if __name__ == "__main__":
    if "IN_NAMESPACE" not in os.environ:
        run_in_namespace()
    unittest.main()
