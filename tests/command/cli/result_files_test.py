# SPDX-License-Identifier: MIT
"""One rule holds for every option that writes a file: the result is whole, or the earlier one stays."""

import contextlib
import errno
import itertools
import json
import os
import re
import resource
import shutil
import signal
import socket
import stat
import subprocess
import time
import unittest
from typing import NamedTuple

from kit.kparse_case import KPARSE, SAMPLES, UNDER_WINE, KparseCase, needs_proxy
from kit.linux_only import has_linux

CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"
TLS, KEYS = SAMPLES / "../tls/tls13.pcap", SAMPLES / "../tls/tls13.keylog.txt"
EMBEDDED = SAMPLES / "../tls/tls12-embedded-secrets.pcapng"
EARLIER = b"an earlier result\n"
TIMEOUT = 60  # Only reached when a test fails.
REQUEST = "0000000e001200000000000700046c697665"


class Writer(NamedTuple):
    """A call that reads IN and writes OUT."""

    call: str
    option: str = "--output"
    reads: str = "capture"  # A key of Results.inputs, or "" for nothing.
    file: str = "out"

    def words(self, source, result="out"):
        return [{"IN": str(source), "OUT": result}.get(word, word) for word in self.call.split()]


LISTINGS = "frames", "dump", "records", "headers", "trace", "groups", "txns", "audit", "lint"
FROM_FILES = [
    *(Writer(f"{command} IN -o OUT") for command in LISTINGS),
    Writer("records IN --format csv -o OUT"),
    Writer("groups IN --format json -o OUT"),
    Writer("lint IN --write-baseline OUT", "--write-baseline"),
    Writer("report IN -o OUT"),
    Writer("report IN --format html -o OUT"),
    Writer("report IN --separate --table summary -o OUT"),
    Writer("report IN --save OUT", "--save"),
    Writer("top IN --format csv -o OUT"),
    Writer("diff IN IN -o OUT"),
    Writer("extract --redact IN -o OUT"),
    Writer("extract --api ApiVersions IN OUT", "RESULT"),
    Writer("decrypt IN -o OUT", reads="tls"),
    Writer("decrypt IN OUT", "RESULT", "tls"),
    Writer("decrypt --embed-secrets IN -o OUT", reads="tls"),
    Writer("decrypt IN --streams OUT", "--streams", "tls", "out/0-client.bin"),
    Writer("merge IN -o OUT", reads="summary"),
    Writer("decode IN -o OUT", reads="hex"),
    Writer("decode --batch IN -o OUT", reads="hex lines"),
    Writer("encode --message ApiVersionsRequest --version 3 IN -o OUT", reads="json"),
    Writer("xerial decode IN -o OUT", reads="snappy"),
    Writer("craft IN -o OUT", reads="script"),
    Writer("craft IN OUT", "RESULT", "script"),
    *(Writer(f"{call} -o OUT", reads="") for call in ("rules", "explain", "schema", "man", "completions bash")),
]
OF_CAPTURES = [writer for writer in FROM_FILES if writer.reads in ("capture", "tls")]
PROXY = [
    Writer("proxy IN --listen 0 --format json -o OUT"),
    Writer("proxy IN --listen 0 --write OUT", "--write"),
    Writer("proxy IN --listen 0 --write-baseline OUT", "--write-baseline"),
]
CONFORM = [
    Writer("conform IN --format json -o OUT -- true"),
    Writer("conform IN --junit OUT -- true", "--junit"),
    Writer("conform IN --recordings OUT -- true", "--recordings", file="out/earlier"),
]
if UNDER_WINE:
    PROXY = CONFORM = []
needs_signals = unittest.skipIf(UNDER_WINE, "Windows has console events instead, which windows_test.py sends")
needs_root = unittest.skipIf(UNDER_WINE or os.geteuid() != 0, "only root can give a file to another user")
OWNER, GROUP = 1234, 2345
# They record through the same code as the proxy. Capturing needs privileges, so ../live has their other tests.
INTERFACE = [
    Writer(f"{call} -i IN --write OUT", "--write")
    for call in (*LISTINGS, "report", "top", "extract --redact -o -", "decrypt -o -", "diff script")
]
ONLY_READ = {
    *("--baseline", "--ca", "--cert", "--config", "--header-register", "--key", "--keylog", "--properties"),
    *("--registry-ca", "--registry-cert", "--registry-key", "--schemas", "--topic-ids"),
}


def fill_disk():
    if UNDER_WINE:
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (3, 3))


class Results(KparseCase):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.folder.chmod(0o755)  # On Windows, a new file inherits this.
        os.environ.pop("SSLKEYLOGFILE", None)
        self.run_kparse("report", CAPTURE, "--save", "summary")
        self.assertTrue((self.folder / "summary").exists())
        self.inputs = {
            "capture": CAPTURE,
            "tls": EMBEDDED,
            "summary": self.folder / "summary",
            "hex": self.file("hex", REQUEST),
            "hex lines": self.file(
                "lines", json.dumps({"message": "ApiVersionsRequest", "version": 0, "hex": ""}) + "\n"
            ),
            "json": self.file("json", '{"clientSoftwareName": "a", "clientSoftwareVersion": "1"}'),
            "snappy": self.file("snappy", b"\x05\x10hello"),
            "script": self.file("script", "steps: [{request: ApiVersions, version: 0}]"),
            "": "",
        }
        self.craft("crafted", {"steps": [{"request": "Metadata", "version": 0}]})
        self.run_kparse("extract", "--redact", "crafted", "extracted")
        os.mkfifo(self.folder / "fifo")

    def clear(self):
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        (self.folder / "out").unlink(missing_ok=True)

    def put_earlier(self, writer):
        self.clear()
        # As the last argument, a result replaces only one of its kind.
        self.earlier = (self.folder / "extracted").read_bytes() if writer.option == "RESULT" else EARLIER
        return self.file(writer.file, self.earlier)

    def start(self, words, **how):
        how = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE, **how}
        process = self.enterContext(subprocess.Popen([KPARSE, *map(str, words)], cwd=self.folder, **how))
        self.addCleanup(process.kill)
        return process

    def end(self, process):
        self.said = process.communicate(timeout=TIMEOUT)[1].decode(errors="replace").replace("out\\", "out/")
        self.assertEqual(list(self.folder.rglob(".kparse-*")), [], "a temporary file was left")
        return process.returncode

    def expect(self, status, words, **how):
        self.assertEqual(self.end(self.start(words, **how)), status, self.said)

    def assert_kept(self, writer, reason=""):
        self.assertEqual((self.folder / writer.file).read_bytes(), self.earlier, self.said)
        line = f"(?m)^kparse: {writer.file}: the earlier file was kept, because .*{reason}"
        self.assertEqual(len(re.findall(line, self.said)), 1, self.said)

    def assert_mode(self, name, expected):
        # Wine turns an access control list into a mode, in which only the right of others to read is exact.
        bits = stat.S_IROTH if UNDER_WINE else 0o7777
        self.assertEqual((self.folder / name).stat().st_mode & bits, expected & bits)

    def signal_at_fifo(self, words, number, content=b""):
        """Sends the signal after kparse has opened the named pipe, and before that ends. Returns the exit status."""
        process, deadline = self.start(words), time.monotonic() + TIMEOUT
        while True:
            try:
                pipe = os.open(self.folder / "fifo", os.O_WRONLY | os.O_NONBLOCK)
                break
            except OSError as error:
                self.assertEqual(error.errno, errno.ENXIO)
                self.assertTrue(process.poll() is None and time.monotonic() < deadline, "the pipe was not opened")
                time.sleep(0.002)
        os.set_blocking(pipe, True)
        with contextlib.suppress(BrokenPipeError), open(pipe, "wb") as file:
            file.write(content)
            file.flush()
            process.send_signal(number)
        return self.end(process)

    def broker(self, listens):
        """The address of a socket that never responds."""
        self.socket = self.enterContext(socket.socket())
        self.socket.bind(("127.0.0.1", 0))
        self.socket.settimeout(TIMEOUT)
        if listens:
            self.socket.listen()
        return "{}:{}".format(*self.socket.getsockname())

    def test_the_tables_have_every_option_that_names_a_file(self):
        commands = re.findall(r"(?m)^  ([a-z]+)  +[A-Z]", self.run_kparse("--help"))
        self.assertIn("completions", commands)
        named = set()
        for command in commands:
            text = self.run_kparse(command, "--help")
            options = re.findall(r"(?m)^  (?:-\w, )?(--[a-z-]+) (?:FILE|DIR|FOLDER|PATH|OUT)", text)
            named |= {(command, option) for option in options if option not in ONLY_READ}
            if re.search(r"(?mi)^usage:.*\b(RESULT|OUT)\b", text):
                named.add((command, "RESULT"))
        live = [] if UNDER_WINE else INTERFACE  # kparse.exe has no live capture, so its help lacks those options.
        tested = {(writer.call.split()[0], writer.option) for writer in FROM_FILES + PROXY + CONFORM + live}
        self.assertEqual(named, tested)

    def test_a_good_run_replaces_the_file_and_keeps_its_mode_unless_it_has_secrets(self):
        for writer in FROM_FILES:
            with self.subTest(writer.call):
                self.clear()
                self.expect(0, writer.words(self.inputs[writer.reads]))
                self.assert_mode(writer.file, 0o600 if writer.reads == "tls" else 0o644)
                new = (self.folder / writer.file).read_bytes()
                self.assertNotEqual(new, b"")
                file = self.put_earlier(writer)
                file.chmod(0o644 if writer.reads == "tls" else 0o640)
                self.expect(0, writer.words(self.inputs[writer.reads]))
                self.assertEqual(file.read_bytes(), new)
                self.assert_mode(writer.file, 0o600 if writer.reads == "tls" else 0o640)
                self.assertNotIn("was kept", self.said)

    def test_a_private_input_makes_every_result_private(self):
        for writer in FROM_FILES:
            if not writer.reads:
                continue
            with self.subTest(writer.call):
                self.file("private", self.inputs[writer.reads].read_bytes()).chmod(0o600)
                self.put_earlier(writer).chmod(0o644)
                self.expect(0, writer.words("private"))
                self.assert_mode(writer.file, 0o600)

    def assert_written(self, writer, path):
        self.expect(0, writer.words(self.inputs[writer.reads]))
        self.assertNotIn(path.read_bytes(), (b"", EARLIER))

    @unittest.skipIf(UNDER_WINE, "Wine hides links")
    def test_links_stay_links(self):
        for writer, exists in itertools.product(FROM_FILES, (False, True)):
            with self.subTest(writer.call, exists=exists):
                target, link = self.folder / "days/monday", self.folder / writer.file
                shutil.rmtree(target.parent, ignore_errors=True)
                target.parent.mkdir()
                self.put_earlier(writer).rename(target)
                if not exists:
                    target.unlink()
                (self.folder / "days/latest").symlink_to("monday")
                link.symlink_to(os.path.relpath(self.folder / "days/latest", link.parent))
                self.assert_written(writer, target)
                self.assertTrue(link.is_symlink() and (self.folder / "days/latest").is_symlink())

    @unittest.skipIf(UNDER_WINE, "Wine hides links")
    def test_links_that_lead_nowhere(self):
        for target in "out", "missing/file":
            with self.subTest(target):
                self.clear()
                (self.folder / "out").symlink_to(target)
                self.expect(3, ["report", CAPTURE, "-o", "out"])
                self.assertEqual(os.readlink(self.folder / "out"), target)
        (self.folder / "link").symlink_to("new")
        self.expect(2, ["lint", CAPTURE, "-o", "link", "--write-baseline", "new"])
        self.assertIn("name the same file", self.said)

    @needs_root
    def test_a_file_keeps_its_owner(self):
        for writer in FROM_FILES:
            with self.subTest(writer.call):
                file = self.put_earlier(writer)
                os.chown(file, OWNER, GROUP)
                self.assert_written(writer, file)
                self.assertEqual(
                    (file.stat().st_uid, file.stat().st_gid), (0 if writer.reads == "tls" else OWNER, GROUP)
                )

    @needs_root
    def test_a_colleague_takes_a_file_over_only_for_secrets(self):
        self.folder.chmod(0o777)
        shutil.copy(KPARSE, self.folder / "kparse")
        for writer, source, owner, mode in (
            (Writer("report IN -o OUT"), CAPTURE, OWNER, 0o660),
            (Writer("decrypt IN --streams OUT", file="out/0-client.bin"), EMBEDDED, OWNER + 1, 0o600),
        ):
            self.file("in", source.read_bytes())
            with self.subTest(writer.call):
                self.clear()
                self.expect(0, writer.words("in"))
                new = (self.folder / writer.file).read_bytes()
                self.clear()
                file = self.file(writer.file, EARLIER * 10_000)
                file.parent.chmod(0o777)
                os.chown(file, OWNER, GROUP)
                file.chmod(0o660)
                self.expect(0, writer.words("in"), executable="./kparse", user=OWNER + 1, group=GROUP)
                self.assertEqual((file.stat().st_uid, file.read_bytes()), (owner, new))
                self.assert_mode(writer.file, mode)

    def test_a_refreshed_baseline_keeps_its_findings(self):
        denied = {"request": "Heartbeat", "version": 3, "body": {"groupId": "g"}, "answer": {"errorCode": 30}}
        other = {"request": "Metadata", "version": 0}
        self.craft("two", {"connections": [{"clientId": "a", "steps": [denied]}, {"clientId": "b", "steps": [other]}]})
        self.expect(0, ["lint", "two", "--write-baseline", "out"])
        self.earlier = (self.folder / "out").read_bytes()
        self.assertIn(b"GROUP_AUTHORIZATION_FAILED", self.earlier)
        refresh = ["lint", "two", "--baseline", "out", "--write-baseline", "out"]
        self.expect(0, refresh)
        self.assertEqual((self.folder / "out").read_bytes(), self.earlier)
        for selection in "--client c", "--topic absent", "--group h", "--from +1h", "--client b --api Heartbeat":
            with self.subTest(selection):
                self.expect(3, [*refresh, *selection.split()])
                self.assert_kept(Writer(""), "no request was selected")

    def test_missing_input(self):
        calls = [(writer, "missing.file") for writer in FROM_FILES if writer.reads]
        calls += [(writer, self.broker(listens=False)) for writer in PROXY]
        calls += [(writer, "no-such-if0") for writer in INTERFACE]
        for writer, source in calls:
            with self.subTest(writer.call):
                self.put_earlier(writer)
                self.expect(3, writer.words(source))
                self.assert_kept(writer)
                self.clear()
                self.expect(3, writer.words(source))
                # A sheet has a row that says what is wrong.
                self.assertEqual((self.folder / "out").exists(), "--separate" in writer.call)

    def test_unreadable_input(self):
        (self.folder / "empty").mkdir()
        garbage = self.file("garbage", b"\xff\xff\xff\xff\xff{[" * 50)
        for writer in FROM_FILES:
            # decode says what is wrong with any bytes, and that is a result.
            for source in ["empty", *[garbage] * (writer.reads != "hex")] * bool(writer.reads):
                with self.subTest(writer.call, source=source):
                    self.put_earlier(writer)
                    self.assertIn(self.end(self.start(writer.words(source))), (1, 3), self.said)
                    self.assert_kept(writer)

    def test_no_kafka_traffic(self):
        for writer in OF_CAPTURES:
            for source in TLS, self.file("no-packets", CAPTURE.read_bytes()[:24]):
                with self.subTest(writer.call, source=source):
                    # The mode of a result that was made with the key log.
                    self.put_earlier(writer).chmod(0o600 if source == TLS else 0o644)
                    self.assertIn(self.end(self.start(writer.words(source))), (1, 3), self.said)
                    self.assert_kept(writer, "no Kafka traffic")

    def test_only_a_report_of_encrypted_traffic_is_a_result(self):
        self.expect(3, ["records", TLS, "--format", "csv", "-o", "out"])
        self.assertIn("no file was written, because no Kafka traffic was read", self.said)
        self.assertFalse((self.folder / "out").exists())
        self.expect(0, ["report", TLS, "-o", "out"])
        self.expect(0, ["report", TLS, "--format", "json", "-o", "out"])
        self.assertIn(
            "tls", [entry["what"] for entry in json.loads((self.folder / "out").read_text())["seen"]["notSeen"]]
        )

    def test_full_disk(self):
        calls = [(writer, self.inputs[writer.reads]) for writer in FROM_FILES]
        for writer, source in calls + [(writer, self.broker(listens=False)) for writer in CONFORM[:2]]:
            with self.subTest(writer.call):
                self.put_earlier(writer)
                self.expect(3, writer.words(source), preexec_fn=fill_disk)
                self.assert_kept(writer)
        for writer in PROXY[:2]:
            with self.subTest(writer.call):
                self.clear()
                self.expect(3, [*writer.words(self.broker(listens=True)), "--", "true"], preexec_fn=fill_disk)
                self.assertIn("out: cannot be written: File too large", self.said)

    @needs_signals
    def test_a_signal_before_the_end_of_the_files(self):
        for writer in OF_CAPTURES:
            for number in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
                with self.subTest(writer.call, signal=number):
                    self.put_earlier(writer)
                    words = [*writer.words(self.inputs[writer.reads]), "--keylog", "fifo"]
                    self.assertEqual(self.signal_at_fifo(words, number), 3, self.said)
                    self.assert_kept(writer, "stopped")
        self.assertEqual(self.signal_at_fifo(["report", CAPTURE, "--keylog", "fifo"], signal.SIGTERM), 3)
        self.assertIn("the result is incomplete", self.said)

    @needs_signals
    def test_sigterm_on_other_input(self):
        for writer in FROM_FILES:
            if writer.reads and writer not in OF_CAPTURES:
                with self.subTest(writer.call):
                    self.put_earlier(writer)
                    content = self.inputs[writer.reads].read_bytes()
                    self.assertEqual(self.signal_at_fifo(writer.words("fifo"), signal.SIGTERM, content), 3, self.said)
                    self.assert_kept(writer, "stopped")

    @needs_signals
    def test_only_ctrl_c_is_the_usual_end_of_a_pipe(self):
        packets = CAPTURE.read_bytes()
        other = (packets[24:32] + (1000).to_bytes(4, "little") * 2 + bytes(1000)) * 2000  # More than a pipe holds.
        for writer in Writer("frames IN -o OUT"), Writer("report IN -o OUT"), Writer("extract --redact IN -o OUT"):
            with self.subTest(writer.call):
                file = self.put_earlier(writer)
                self.assertEqual(self.signal_at_fifo(writer.words("fifo"), signal.SIGTERM, packets + other), 3)
                self.assert_kept(writer, "stopped")
                self.assertEqual(
                    self.signal_at_fifo(writer.words("fifo"), signal.SIGINT, packets + other), 0, self.said
                )
                self.assertIn(b"kparse extract" if "extract" in writer.call else b"Produce", file.read_bytes())

    @needs_proxy
    def test_sigterm_ends_the_proxy_with_its_result(self):
        for writer, start in zip(PROXY, (b"{", b"\n\r\r\n", EARLIER), strict=True):
            with self.subTest(writer.call):
                file = self.put_earlier(writer)
                process = self.start(writer.words(self.broker(listens=True)))
                self.assertIn(b"listening on", process.stderr.readline())
                process.terminate()
                # Without a client there is nothing to make a baseline of.
                self.assertEqual(self.end(process), 3 if start == EARLIER else 0, self.said)
                self.assertEqual(file.read_bytes()[: len(start)], start)

    @needs_proxy
    def test_sigterm_stops_conform(self):
        for writer in CONFORM:
            with self.subTest(writer.call):
                file = self.put_earlier(writer)
                process = self.start(writer.words(self.broker(listens=True)))
                with self.socket, self.socket.accept()[0]:
                    process.terminate()
                self.assertEqual((self.end(process), file.read_bytes()), (3, EARLIER), self.said)

    def test_a_write_protected_file(self):
        calls = [(writer, self.inputs[writer.reads]) for writer in FROM_FILES]
        for writer, source in calls + [(writer, self.broker(listens=False)) for writer in PROXY + CONFORM[:2]]:
            with self.subTest(writer.call):
                file = self.put_earlier(writer)
                file.chmod(0o444)
                self.expect(2, writer.words(source))
                self.assertIn(f"{writer.file}: is write-protected", self.said)
                self.assertEqual(file.read_bytes(), self.earlier)

    def test_a_descriptor_is_written_at_its_position(self):
        os.symlink("/dev/stdout", self.folder / "link")
        self.expect(0, ["frames", CAPTURE, "-o", "out"])
        result = (self.folder / "out").read_bytes()
        of_unix = [] if UNDER_WINE else ["link", "/dev/fd/{}", *["/proc/self/fd/{}"] * has_linux("/proc")]
        for name in "/dev/stdout", *of_unix:
            with self.subTest(name), open(self.folder / "log", "wb", buffering=0) as log:
                log.write(b"before\n")
                self.expect(
                    0, ["frames", CAPTURE, "-o", name.format(log.fileno())], stdout=log, pass_fds=[log.fileno()]
                )
                log.write(b"after\n")
                self.assertEqual((self.folder / "log").read_bytes(), b"before\n" + result + b"after\n")
        self.expect(0, ["frames", CAPTURE, "-q", "-o", "/dev/stderr"])
        self.assertEqual(self.said, result.decode())
        self.expect(3, ["frames", CAPTURE, "-o", "/dev/fd/77"])

    @needs_proxy
    def test_a_recording_is_written_at_the_position_of_a_descriptor(self):
        with self.file("log", "before\n").open("ab") as log:
            self.expect(
                0, [*PROXY[1].words(self.broker(listens=True), "/dev/stdout"), "-o", "out", "--", "true"], stdout=log
            )
        self.assertEqual((self.folder / "log").read_bytes()[:11], b"before\n\n\r\r\n")
        self.assert_mode("log", 0o644)

    def test_a_new_file_with_secrets_is_private(self):
        calls = [
            writer.words(source) + keys
            for writer in OF_CAPTURES
            for source, keys in ((EMBEDDED, []), (TLS, ["--keylog", KEYS]))
        ]
        calls += [
            ["dump", CAPTURE, "--secrets", "show", "-o", "out"],
            ["extract", "--api", "SaslAuthenticate", SAMPLES / "librdkafka-sasl-scram.pcap", "out"],
            ["merge", "decrypted", "-o", "out"],
        ]
        self.run_kparse("report", EMBEDDED, "--save", "decrypted")
        for words in calls:
            with self.subTest(words):
                self.clear()
                self.expect(0, words)
                self.assert_mode("out", 0o700 if "--streams" in words else 0o600)

    def test_an_empty_selection_is_a_result(self):
        for selection in ["--topic", "absent"], ["--from", "+1h"]:
            with self.subTest(selection):
                file = self.file("out", EARLIER)
                self.expect(0, ["records", CAPTURE, *selection, "--format", "ndjson", "-o", "out"])
                self.assertEqual(file.read_bytes(), b"")
        file.write_bytes(EARLIER)
        self.expect(3, ["records", CAPTURE, "missing.pcap", "--topic", "absent", "--format", "ndjson", "-o", "out"])
        self.assertEqual(file.read_bytes(), b"")

    def test_a_filter_that_leaves_no_kafka_connection_reads_nothing(self):
        for selection in ["--port", "1"], ["--host", "192.0.2.1"], *([] if UNDER_WINE else [["--filter", "port 1"]]):
            with self.subTest(selection):
                writer = Writer("records IN -o OUT")
                self.put_earlier(writer)
                self.expect(3, [*writer.words(CAPTURE), *selection])
                self.assert_kept(writer, "no Kafka traffic")

    def test_a_sheet_is_written_if_some_captures_are_bad(self):
        file = self.file("out", EARLIER)
        self.expect(3, ["report", "--separate", "--table", "summary", "-o", "out", "missing.pcap", CAPTURE, TLS])
        rows = file.read_text().splitlines()[1:]
        self.assertEqual(
            [os.path.basename(row.split(",")[0]) for row in rows], ["missing.pcap", CAPTURE.name, TLS.name]
        )

    def test_subdirectories_are_named_as_not_searched(self):
        self.file("nightly/a.pcap", CAPTURE.read_bytes())
        self.file("nightly/host-2/b.pcap", CAPTURE.read_bytes())
        self.run_kparse("report", "nightly")
        self.assertIn("nightly: did not search 1 subdirectory: host-2/", self.said)
        self.assertNotIn("not a capture", self.said)


if __name__ == "__main__":
    unittest.main()
