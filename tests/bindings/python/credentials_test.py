# SPDX-License-Identifier: MIT
"""The password or signature of a URL reaches its server on loopback, and no result, log or error."""

import base64
import json
import logging
import pathlib
import pickle
import shutil
import subprocess
import sys
import threading
import traceback
import unittest
import warnings
import zipfile
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import fsspec
import pyarrow.parquet

import kparse
import kparse.distributed
from kparse._urls import public_name, redacted
from kparse.distributed._cluster import connected
from kparse.distributed._worker import list_url, survey_url
from pyftpdlib.authorizers import DummyAuthorizer
from pyftpdlib.handlers import FTPHandler
from pyftpdlib.ioloop import IOLoop
from pyftpdlib.servers import FTPServer
from python_case import JAVA, PythonCase

SECRET = "hunter2hunter2"
BASIC = base64.b64encode(f"user:{SECRET}".encode()).decode()


class Names(unittest.TestCase):
    def test_credentials_are_removed(self) -> None:
        for url, name in {
            "https://host/a?sig=x@y/z": "https://host/a",
            "https://host:8443/a@b?token": "https://host:8443/a@b",
            "https://token@host/a#key": "https://host/a",
            "ftp://user:p@ss@[::1]:21/a": "ftp://[::1]:21/a",
            "s3://key:se/cr?et@bucket/a": "s3://bucket/a",
            "abfs://container@account/a?sv=1&sig=x": "abfs://container@account/a",
            "zip://a::simplecache::http://u:p::w@host/z?sig=x": "zip://a::simplecache::http://host/z",
        }.items():
            self.assertEqual(public_name(url), name)

    def test_other_names_are_kept(self) -> None:
        for name in ("a:b@c?d=e", "file:///a:b@c", "s3://bucket/day?/host=a/?.pcap", "http://[::1]:80/a@b"):
            self.assertEqual(public_name(name), name)

    def test_messages(self) -> None:
        self.assertEqual(redacted("403, url='http://host/a?sig=x'"), "403, url='http://host/a'")
        self.assertEqual(redacted("wrong password a/b", "ftp://user:a%2Fb@host"), "wrong password (redacted)")


class Credentials(PythonCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.client = cls.enterClassContext(connected(None, 1))
        logging.getLogger("pyftpdlib").addHandler(logging.NullHandler())

    def setUp(self) -> None:
        super().setUp()
        shutil.copy(JAVA, self.folder / "a.pcap")
        self.expired = False
        self.http, self.ftp = self.serve_http(), self.serve_ftp()
        self.signed = f"http://{self.http}/a.pcap?sig={SECRET}%2F%3D"
        self.warnings = self.enterContext(warnings.catch_warnings(record=True))
        warnings.simplefilter("always", kparse.CaptureWarning)

    def tearDown(self) -> None:
        self.assert_clean([str(warning.message) for warning in self.warnings])
        self.assert_clean([self.client.get_worker_logs(), self.client.get_scheduler_logs(), self.client.get_events()])
        self.assert_clean(self.client.cluster.scheduler.transition_log)  # It has the names of all tasks.

    def serve_http(self) -> str:
        test = self

        class Handler(SimpleHTTPRequestHandler):
            def send_head(self) -> Any:
                self.directory = str(test.folder)
                if test.expired or not (SECRET in self.path or self.headers["Authorization"] == f"Basic {BASIC}"):
                    return self.send_error(403)
                return super().send_head()

            def log_message(self, *_: object) -> None:
                pass

        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def serve_ftp(self) -> str:
        class Handler(FTPHandler):
            authorizer = DummyAuthorizer()
            auth_failed_timeout = 0

        Handler.authorizer.add_user("user", SECRET, str(self.folder), perm="elradfmw")
        server, stop = FTPServer(("127.0.0.1", 0), Handler, IOLoop()), threading.Event()

        def serve() -> None:
            while not stop.is_set():
                server.ioloop.loop(0.05, blocking=False)
            server.close_all()

        threading.Thread(target=serve).start()
        self.addCleanup(stop.set)
        return f"127.0.0.1:{server.address[1]}"

    def assert_clean(self, value: object) -> None:
        for secret in (SECRET, BASIC):
            self.assertNotIn(secret, str(value))

    def assert_fails_cleanly(self, function: Any, *arguments: object, **options: object) -> None:
        with self.assertRaises((OSError, ValueError)) as caught:
            function(*arguments, **options)
        error = caught.exception
        while error:
            self.assert_clean([error, vars(error), traceback.format_exception(error)])
            error = error.__cause__ or error.__context__

    def test_reports_and_exports(self) -> None:
        with zipfile.ZipFile(self.folder / "day.zip", "w") as archive:
            archive.write(JAVA, "a.pcap")
            archive.writestr("notes.txt", "not a capture")
            archive.mkdir("folder")
        for url, name in {
            self.signed: f"http://{self.http}/a.pcap",
            f"http://user:{SECRET}@{self.http}/*.pcap": f"http://{self.http}/a.pcap",
            f"ftp://user:{SECRET}@{self.ftp}/a.pcap": f"ftp://{self.ftp}/a.pcap",
            f"zip://*::ftp://user:{SECRET}@{self.ftp}/day.zip": f"zip://a.pcap::ftp://{self.ftp}/day.zip",
        }.items():
            with self.subTest(name):
                report = kparse.distributed.report(url, self.client, shards=2)
                self.assertEqual([file["file"] for file in report["inputs"]], [name])
                self.assert_clean([json.dumps(report), report.to_text(), report.to_html(), pickle.dumps(report)])
                (file,) = kparse.distributed.export(url, self.folder / "out", client=self.client, overwrite=True)
                table = pyarrow.parquet.read_table(file)
                self.assertEqual(set(table["capture"].to_pylist()), {name})
                self.assert_clean([table.to_pydict(), table.schema.metadata])

    def test_directories_and_patterns(self) -> None:
        (self.folder / "day").mkdir()
        for name in ("day/a.pcap", "day/b.pcap"):
            shutil.copy(JAVA, self.folder / name)
        for scheme, host, path in [
            ("ftp", self.ftp, "day"),
            ("ftp", self.ftp, "day/"),
            ("ftp", self.ftp, "day/*.pcap"),
            ("http", self.http, "day/"),
        ]:
            with self.subTest(scheme, path=path):
                report = kparse.distributed.report(f"{scheme}://user:{SECRET}@{host}/{path}", self.client)
                names = [f"{scheme}://{host}/day/{name}.pcap" for name in "ab"]
                self.assertCountEqual([file["file"] for file in report["inputs"]], names)

    def test_urls_that_differ_only_in_their_queries(self) -> None:
        report = kparse.distributed.report([self.signed, self.signed + "&id=2"], self.client)
        names = [f"http://{self.http}/a.pcap", f"http://{self.http}/a.pcap#2"]
        self.assertCountEqual([file["file"] for file in report["inputs"]], names)

    def test_export_to_a_url(self) -> None:
        (self.folder / "out").mkdir()
        url = f"ftp://user:{SECRET}@{self.ftp}/out"
        (name,) = kparse.distributed.export(JAVA, url, client=self.client)
        with fsspec.open(name) as file:  # Programs written for 0.2.0 rely on this.
            self.assertEqual(file.read(4), b"PAR1")
        (self.folder / "out2").mkdir()
        self.assert_fails_cleanly(kparse.distributed.export, [JAVA, "missing.pcap"], url + "2", client=self.client)
        for refused in (url, f"http://{self.http}/new?sig={SECRET}"):
            self.assert_fails_cleanly(kparse.distributed.export, JAVA, refused, client=self.client)

    def test_unreadable_urls(self) -> None:
        self.file("notes.txt", "not a capture\n")
        for url in (
            f"http://{self.http}/missing.pcap?sig={SECRET}",
            f"http://{self.http}/notes.txt?sig={SECRET}",
            f"zip://*::http://{self.http}/missing.zip?sig={SECRET}",
            f"ftp://user:{SECRET}@{self.ftp}/missing.pcap",
            f"ftp://nobody:{SECRET}@{self.ftp}/a.pcap",
            f"ftp://127.0.0.1:{SECRET}/unescaped@{self.ftp}/a.pcap",
        ):
            with self.subTest(url):
                self.assert_fails_cleanly(kparse.distributed.report, [JAVA, url], self.client)

    def test_credentials_expire_during_the_job(self) -> None:
        for url in (self.signed, f"http://user:{SECRET}@{self.http}/a.pcap"):
            for last in ("listing files", "finding hosts"):

                def expire(stage: str, done: int, total: int, last: str = last) -> None:
                    self.expired |= stage == last and done == total

                self.expired = False
                self.assert_fails_cleanly(kparse.distributed.report, url, self.client, progress=expire)

    def test_misplaced_urls(self) -> None:
        self.assert_fails_cleanly(kparse.report, self.signed)
        self.assert_fails_cleanly(kparse.distributed.report, JAVA, self.client, keylog=self.signed)
        self.assert_fails_cleanly(kparse.distributed.report, {self.signed: JAVA}, self.client)
        self.assert_fails_cleanly(kparse.distributed.report, JAVA, self.client, port=self.signed)
        self.assert_fails_cleanly(kparse.distributed.export, JAVA, self.folder, self.signed, self.client)

    def test_urls_in_local_functions(self) -> None:
        url = f"http://user:1/{SECRET}@{SECRET}?{SECRET}@{self.http}/a"
        for name in (url, pathlib.Path(url), pathlib.Path(url).absolute(), url + "\0"):
            self.assert_fails_cleanly(kparse.report, [JAVA, name])
            self.assert_fails_cleanly(kparse.records, name)
            self.assert_fails_cleanly(kparse.merge, name)
            self.assert_fails_cleanly(kparse.save, JAVA, name)
            self.assert_fails_cleanly(kparse.records(JAVA).to_parquet, name)
            for option in ("config", "host", "topic_ids", "threads"):
                self.assert_fails_cleanly(kparse.report, JAVA, **{option: name})
        report = kparse.report(JAVA, client_id=url)
        self.assert_clean([json.dumps(report), report.to_text(), report.to_html()])

    def test_urls_as_path_objects(self) -> None:
        for url in (self.signed, f"zip://*::ftp://user:{SECRET}@{self.ftp}/day.zip"):
            self.assert_fails_cleanly(kparse.distributed.report, pathlib.Path(url), self.client)
            self.assert_fails_cleanly(kparse.distributed.export, JAVA, pathlib.Path(url), client=self.client)

    def test_debug_log_of_fsspec(self) -> None:
        with self.assertLogs("fsspec", logging.DEBUG) as logs:
            (capture,) = list_url(self.signed, {}).captures
            survey_url(capture, True, {})
            self.expired = True
            survey_url(capture, True, {})
        self.assert_clean([capture, logs.output])

    def test_command_line(self) -> None:
        report = ["report", "--scheduler", self.client.scheduler.address, "--progress", "always"]
        for words, status in (
            ([*report, self.signed, self.signed.replace("a.pcap", "missing.pcap")], 3),
            ([*report, JAVA, "-o", self.signed], 2),
            ([self.signed], 2),
        ):
            command = [sys.executable, "-m", "kparse.distributed", *words]
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, status, done.stderr)
            self.assert_clean(done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
