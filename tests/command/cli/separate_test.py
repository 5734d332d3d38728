# SPDX-License-Identifier: MIT
"""report --separate analyses several captures at once, and gives what one thread gives."""

import os
import resource
import signal
import subprocess
import time
import unittest
from pathlib import Path

from kit.kparse_case import KPARSE, SAMPLES, KparseCase
from kit.linux_only import needs_linux

CAPTURE = (SAMPLES / "java-4.3-headers-lz4.pcap").read_bytes()
TLS = SAMPLES.parent / "tls"


def count_reports(process):
    return process.communicate()[0].count("\n────────\n".encode()) + 1


class Separate(KparseCase):
    def start_on_copies(self, *options, count=200, **how):
        """Returns when the output has begun. The rest does not fit into the pipe, so the command has not ended."""
        for n in range(count):
            self.file(f"copies/{n:03}.pcap", CAPTURE)
        words = KPARSE, "report", "--separate", "--all", "copies", *options
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        process = self.enterContext(subprocess.Popen(words, cwd=self.folder, bufsize=0, **pipes, **how))
        self.assertTrue(process.stdout.read(1))
        return process

    def test_rows_messages_and_status_are_those_of_one_thread(self):
        # The first capture takes longest, so the others finish before it.
        self.file("night/0.pcap.zst", (SAMPLES.parent / "incidents/broker-stall.pcap.zst").read_bytes())
        self.file("night/1-damaged.pcap", CAPTURE + b"\xff" * 100)
        self.file("night/2-cut.pcap", CAPTURE[:-5])
        self.file("night/3-empty.pcap", b"")
        self.file("night/4-tls.pcap", (TLS / "tls13.pcap").read_bytes())
        for sample in SAMPLES.glob("*.pcap*"):
            self.file(f"night/{sample.name}", sample.read_bytes())
        for options in (
            ["--fail-on-incident"],
            ["--all"],
            ["--format", "json", "--details", "--keylog", TLS / "tls13.keylog.txt"],
            ["--table", "summary", "--topic", "orders", "--from", "+1s", "--verbose"],
            ["--table", "topics", "--brief", "--quiet"],
            ["--filter", "not a filter"],
        ):
            results = set()
            for threads in "1", "2", "7":
                status = 2 if "--filter" in options else 1 if "--fail-on-incident" in options else 3
                text = self.run_kparse("report", "--separate", "night", *options, "--threads", threads, status=status)
                results.add((text, self.said))
                self.assertIn("--filter" if status == 2 else "3-empty.pcap", self.said)
            self.assertEqual(len(results), 1, options)

    def test_a_result_with_decrypted_traffic_is_private(self):
        captures = self.file("a.pcap", CAPTURE), TLS / "tls12-embedded-secrets.pcapng"
        self.addCleanup(os.umask, os.umask(0o022))
        for result, second, mode in ("plain", self.file("b.pcap", CAPTURE), 0o644), ("secret", captures[1], 0o600):
            self.run_kparse("report", "--separate", captures[0], second, "--threads", "2", "-o", result)
            self.assertEqual((self.folder / result).stat().st_mode & 0o777, mode)

    def test_an_interrupt_ends_it(self):
        process = self.start_on_copies("--threads", "2", "--memory-budget", "10M", count=16, pipesize=4096)
        time.sleep(1)  # The other analyses finish meanwhile, but their reports must not follow.
        process.send_signal(signal.SIGINT)
        self.assertLess(count_reports(process), 16)
        self.assertEqual(process.returncode, 3)

    def test_a_closed_pipe_ends_it_quietly(self):
        process = self.start_on_copies("--threads", "2")
        process.stdout.close()
        self.assertEqual((process.stderr.read(), process.wait()), (b"", 0))

    @needs_linux("/proc")
    def test_threads_memory_and_open_files_limit_the_analyses(self):
        def one_gib(kind):
            return lambda: resource.setrlimit(kind, (1 << 30, 1 << 30))

        for options, limit, workers in (
            (["--threads", "3", "--memory-budget", "10M"], None, 3),
            (["--threads", "8", "--memory-budget", "200M"], one_gib(resource.RLIMIT_DATA), 2),
            (["--threads", "2", "--memory-budget", "10M"], one_gib(resource.RLIMIT_AS), 0),
            (
                ["--threads", "8", "--memory-budget", "10M"],
                lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (12, 12)),
                3,
            ),
        ):
            if limit and b"__asan_init" in Path(KPARSE).read_bytes():
                continue  # AddressSanitizer reserves terabytes.
            process = self.start_on_copies(*options, preexec_fn=limit)
            # An analysis that is still running may have threads of its own.
            deadline = time.monotonic() + 30
            while (threads := len(os.listdir(f"/proc/{process.pid}/task"))) > 1 + workers:
                self.assertLess(time.monotonic(), deadline, threads)
                time.sleep(0.01)
            self.assertEqual(threads, 1 + workers)
            self.assertEqual(count_reports(process), 200)


if __name__ == "__main__":
    unittest.main()
