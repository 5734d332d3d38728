# SPDX-License-Identifier: MIT
"""kparse.distributed on two worker processes on loopback."""

import contextlib
import json
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest import mock

import duckdb

import dask
import kparse
import kparse.distributed
from kparse.distributed._cluster import connected
from kparse.distributed._plan import Capture, Task
from kparse.distributed._worker import summarize
from python_case import CLUSTER, PLACES, SAMPLES, SHARED, PythonCase, causes, causes_by_host, split_by_host

KEY = 'client, server, via, topic, partition, "offset", time_ns, key, value'
PATIENCE_S = 120


class Distributed(PythonCase):
    @classmethod
    def setUpClass(cls):
        cls.client = cls.enterClassContext(connected(None, 2))

    def setUp(self):
        super().setUp()
        self.captures = self.folder / "captures"
        self.captures.mkdir()
        self.files = split_by_host(CLUSTER, self.captures)

    def assert_single_run(self, merged, *args):
        single = self.report(*self.files, *args)
        self.assert_same(merged, single, PLACES)
        self.assertEqual(causes(merged), causes(single))

    def assert_exported(self, folder):
        single = kparse.records(self.files, names="all")
        query = "select {} from {} order by all"
        expected = duckdb.from_arrow(single).query("single", query.format(KEY, "single")).fetchall()
        self.assertGreater(len(expected), 1000)
        self.assertTrue(duckdb.sql(query.format(KEY, f"'{folder}/*.parquet'")).fetchall() == expected)

    def killer(self, during):
        """A progress function that kills a worker while it has a task."""

        def progress(stage, done, total):
            if stage == during and done == 1:
                busy = next(address for address, tasks in self.client.processing().items() if tasks)
                os.kill(self.client.run(os.getpid, workers=[busy])[busy], signal.SIGKILL)
                self.killed = True

        self.client.wait_for_workers(2, timeout=PATIENCE_S)
        self.addCleanup(self.client.wait_for_workers, 2, timeout=PATIENCE_S)
        return progress

    def test_hosts_are_found(self):
        merged = kparse.distributed.report(self.captures, self.client, details=True)
        self.assertEqual(merged["merged"]["parts"], 3)
        self.assertEqual([file["file"] for file in merged["inputs"]], list(map(str, self.files)))
        self.assert_single_run(merged, "--details")

    def test_rotated_files_and_named_hosts(self):
        hosts = {}
        for file in self.files:
            rotated = self.folder / file.stem
            rotated.mkdir()
            subprocess.run(["editcap", "-c", "5000", file, rotated / "part.pcap"], check=True)
            hosts[file.stem] = rotated
        self.assert_single_run(kparse.distributed.report(hosts.values(), self.client))
        self.assert_single_run(kparse.distributed.report(hosts, self.client, shards=2))

    def test_capture_of_many_hosts_is_read_by_all_tasks(self):
        with self.assertWarnsRegex(kparse.CaptureWarning, "not the traffic of one host"):
            merged = kparse.distributed.report([CLUSTER, self.files[0]], self.client)
        self.assert_same(merged, self.report(CLUSTER, self.files[0]))

    def test_topic_ids_are_named_across_tasks(self):
        merged = kparse.distributed.report(self.captures, self.client, topic="orders")
        self.assertEqual(merged["topics"], self.report("--topic", "orders", *self.files)["topics"])

    def test_urls(self):
        (self.captures / "notes.txt").write_text("not a capture\n")
        with self.assertWarnsRegex(kparse.CaptureWarning, "left out: file://.*notes.txt"):
            merged = kparse.distributed.report(self.captures.as_uri(), self.client)
        self.assertEqual([file["file"] for file in merged["inputs"]], [file.as_uri() for file in self.files])
        self.assert_single_run(merged)
        out = self.folder / "out"
        kparse.distributed.export(f"{self.captures.as_uri()}/*.pcap", out.as_uri(), "frames", self.client)
        names = duckdb.sql(f"select distinct capture from '{out}/*.parquet' order by all").fetchall()
        self.assertEqual(names, [(file.as_uri(),) for file in self.files])
        connections = duckdb.sql(f"select count(distinct conversation) from '{out}/*.parquet'").fetchall()
        self.assertEqual(connections, [(merged["seen"]["kafkaConversations"],)])

    def test_urls_need_no_room_on_disk(self):
        with zipfile.ZipFile(self.folder / "day.zip", "w") as archive:
            for file in self.files:
                archive.write(file, file.name)
        task = Task("all", (Capture("day.zip", (self.folder / "day.zip").as_uri()),), {}, 0, 0)
        with mock.patch("tempfile.tempdir", str(self.folder / "absent")):
            outcome = summarize(task, {}, {})
        self.assertEqual(self.merged(self.file("a.kps", outcome.summary))["apis"], self.report(*self.files)["apis"])

    def test_http_resumes_where_a_response_broke_off(self):
        content, offsets = self.files[0].read_bytes(), []

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                offsets.append(offset := int(self.headers["Range"][len("bytes=") : -1]))
                self.send_response(206 if offset < len(content) else 416)
                self.send_header("Content-Length", str(max(len(content) - offset, 0)))
                self.end_headers()
                with contextlib.suppress(ConnectionError):
                    self.wfile.write(content[offset : offset + len(content) // 3])
                    time.sleep(0.5)

            def log_message(self, *_):
                pass

        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        capture = Capture("a.pcap", f"http://127.0.0.1:{server.server_port}/a.pcap", len(content))
        outcome = summarize(Task("all", (capture,), {}, 0, 0), {}, {})
        self.assertEqual(self.merged(self.file("a.kps", outcome.summary))["apis"], self.report(self.files[0])["apis"])
        self.assertGreater(max(offsets), len(content) // 2)

    def test_url_that_ends_early_fails_its_task(self):
        capture = Capture("a.pcap", self.files[0].as_uri(), self.files[0].stat().st_size + 1)
        with self.assertRaisesRegex(kparse.InputError, "a.pcap: it ended after"):
            summarize(Task("all", (capture,), {}, 0, 0), {}, {})

    def test_configuration_is_the_callers(self):
        self.file(".kparse.toml", 'select = ["KP-SLOW"]\n')
        with contextlib.chdir(self.captures):
            merged = kparse.distributed.report(".", self.client)
        self.assertEqual({finding["rule"] for finding in merged["findings"]}, {"KP-SLOW"})

    @unittest.skipIf(os.geteuid() != 0, "only root can give a file to another user")
    def test_configuration_of_another_user_is_not_used(self):
        self.file(".kparse.toml", 'select = ["KP-SLOW"]\n')
        os.chown(self.folder / ".kparse.toml", 1234, 1234)
        with contextlib.chdir(self.captures), self.assertWarnsRegex(kparse.CaptureWarning, "another user"):
            merged = kparse.distributed.report(".", self.client)
        self.assertNotEqual({finding["rule"] for finding in merged["findings"]}, {"KP-SLOW"})

    def test_one_private_capture_makes_the_export_private(self):
        for mode, others in (0o644, self.files[1].stat().st_mode & 0o044), (0o600, 0):
            self.files[0].chmod(mode)
            out = self.folder / f"{mode:o}"
            files = kparse.distributed.export(self.captures, out, "frames", client=self.client)
            self.assertEqual({os.stat(name).st_mode & 0o044 for name in (out, *files)}, {others})

    def test_report_survives_a_killed_worker(self):
        merged = kparse.distributed.report(self.captures, self.client, shards=4, progress=self.killer("analysing"))
        self.assertTrue(self.killed)
        self.assert_single_run(merged)

    def test_export_survives_a_killed_worker(self):
        out = self.folder / "out"
        files = kparse.distributed.export(
            self.captures, out, client=self.client, shards=4, progress=self.killer("writing")
        )
        self.assertTrue(self.killed)
        self.assertEqual(sorted(map(str, out.iterdir())), [f"{out}/_SUCCESS", *files])
        self.assert_exported(out)
        self.assertRaises(FileExistsError, kparse.distributed.export, self.captures, out, client=self.client)
        kparse.distributed.export(self.captures, out, client=self.client, overwrite=True)
        self.assert_exported(out)
        (out / "part-list.csv").write_text("")
        with self.assertRaises(kparse.InputError):
            kparse.distributed.export(self.captures, out, client=self.client, overwrite=True, schemas="missing")
        self.assert_exported(out)
        self.assertTrue((out / "part-list.csv").exists() and (out / "_SUCCESS").exists())

    def test_export_replaces_no_capture(self):
        out = self.folder / "out"
        out.mkdir()
        capture = (SAMPLES / "lost-packets.pcap").read_bytes()
        (out / "part-00000.parquet").write_bytes(capture)
        with self.assertRaisesRegex(kparse.UsageError, "is a capture"):
            kparse.distributed.export(self.captures, out, client=self.client, overwrite=True)
        self.assertEqual((out / "part-00000.parquet").read_bytes(), capture)

    def test_local_worker_returns_however_long_its_restart_takes(self):
        with dask.config.set({"distributed.deploy.lost-worker-timeout": "1ms"}), connected(None, 1) as client:
            (killed,) = client.run(os.getpid).values()
            os.kill(killed, signal.SIGKILL)
            self.assertNotEqual(client.submit(os.getpid, pure=False).result(timeout=PATIENCE_S), killed)
            self.assertEqual(len(client.cluster.workers), 1)

    def test_errors(self):
        with self.assertRaisesRegex(kparse.InputError, "missing.pcap") as caught:
            kparse.distributed.report([self.captures, "missing.pcap"], self.client)
        self.assertEqual(caught.exception.result["apis"], self.report(*self.files)["apis"])
        self.assertRaises(FileNotFoundError, kparse.distributed.report, "missing.pcap", self.client)
        for options in ({"from_": "+5s"}, {"shard": "0/2"}, {"topik": "a"}, {"select": "KP-NOPE"}, {"workers": 2}):
            self.assertRaises(kparse.UsageError, kparse.distributed.report, self.captures, self.client, **options)

    def test_command_line(self):
        command = [sys.executable, "-m", "kparse.distributed"]
        printed = subprocess.check_output([*command, "report", self.captures, "--format", "json", "--details"])
        self.assert_single_run(json.loads(printed), "--details")
        scheduler = ["--scheduler", self.client.scheduler.address]
        subprocess.run([*command, "export", *scheduler, "-o", "out", "captures"], check=True, cwd=self.folder)
        self.assert_exported(self.folder / "out")

    @unittest.skipUnless(SHARED.is_dir(), f"{SHARED} is not here")
    def test_incidents(self):
        for capture in sorted((SHARED / "incidents").glob("*.pcap.zst")):
            with self.subTest(capture.name):
                merged = kparse.distributed.report(split_by_host(capture, self.captures), self.client)
                self.assertGreaterEqual(merged["merged"]["parts"], 3)
                self.assertEqual(causes_by_host(merged), causes_by_host(kparse.report(capture)))


if __name__ == "__main__":
    unittest.main()
