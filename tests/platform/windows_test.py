# SPDX-License-Identifier: MIT
"""What only kparse.exe has to get right. wine.sh runs it, and the expected results are those of kparse for Linux."""

import contextlib
import html
import json
import os
import pty
import re
import shutil
import struct
import subprocess
import termios
import unittest
import zipfile
from pathlib import Path

from kit.kparse_case import SAMPLES, KparseCase
from kit.paths import TESTS

LINUX, EXE, HELPER = (os.environ[f"KPARSE_{name}"] for name in ("LINUX", "EXE", "HELPER"))
CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"
TLS, KEYS = SAMPLES.parent / "tls/tls13.pcap", SAMPLES.parent / "tls/tls13.keylog.txt"
STALL = SAMPLES.parent / "incidents/broker-stall.pcap.zst"
SEGMENT = TESTS / "data/log_segments/orders-0/00000000000000000000.log"
FOLDER = "Größe [1] 東京 😀"


def on_drive(path):
    return "Z:" + str(path).replace("/", "\\")


class Windows(KparseCase):
    def setUp(self):
        super().setUp()
        self.file("a.pcap", CAPTURE.read_bytes())
        self.records = self.linux("records", CAPTURE)
        self.assertIn("größe", self.records)

    def linux(self, *words, **how):
        return subprocess.check_output([LINUX, *words, "-q"], cwd=self.folder, **how).decode()

    def helper(self, *words, command="", status=0):
        env = {**os.environ, "COMMAND": f'"{on_drive(EXE)}" {command}'}
        done = subprocess.run(["wine", HELPER, *words], cwd=self.folder, env=env, input=b"", capture_output=True)
        self.said = done.stderr.decode()
        self.assertEqual(done.returncode, status, self.said)
        return done.stdout.decode()

    def on_console(self, *words, command=""):
        """Wine gives a program a console if it has a terminal. Returns the status and what was shown."""
        screen, terminal = pty.openpty()
        termios.tcsetwinsize(terminal, (50, 200))
        env = {**os.environ, "COMMAND": f'"{on_drive(EXE)}" {command}'}
        process = subprocess.Popen(
            ["wine", *words], cwd=self.folder, env=env, preexec_fn=lambda: os.login_tty(terminal)
        )
        os.close(terminal)
        shown = b""
        with contextlib.suppress(OSError):
            while piece := os.read(screen, 65536):
                shown += piece
        os.close(screen)
        return process.wait(), shown.decode()

    def share(self):
        """The test's folder as a network share."""
        link = Path(os.environ["WINEPREFIX"], "dosdevices/unc/localhost/share")
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(self.folder)
        self.addCleanup(link.unlink)
        return r"\\localhost\share"

    def test_it_needs_only_libraries_of_windows(self):
        headers = subprocess.check_output(["objdump", "-p", EXE], text=True).lower()
        # From Windows 10, the C runtime is a part of the system.
        needed = {name for name in re.findall(r"dll name: (.*)\.dll", headers) if "api-ms-win-crt-" not in name}
        self.assertEqual(needed - {"advapi32", "bcrypt", "user32", "ws2_32"}, {"kernel32"})

    def test_parts_of_paths(self):
        for path, parts in {
            r"C:\a\b.c": ["C:\\", "b.c", r"C:\a", r"C:\a\b.c\x"],
            "C:/a": ["C:/", "a", "C:/", "C:/a/x"],
            "C:a": ["C:", "a", "C:", r"C:a\x"],
            "C:": ["C:", "", "C:", "C:x"],
            r"\\h\s": [r"\\h\s", "", r"\\h\s", r"\\h\s\x"],
            r"\\?\UNC\h\s\a": ["\\\\?\\UNC\\h\\s\\", "a", "\\\\?\\UNC\\h\\s\\", r"\\?\UNC\h\s\a\x"],
        }.items():
            self.assertEqual(self.helper("path", path).splitlines(), parts)

    def test_objects_of_a_thread_live_until_their_destructors(self):
        self.assertEqual(self.helper("threads"), "alive\n" * 3)

    def test_names_of_inputs_and_outputs(self):
        long = self.folder.joinpath(*["long" * 20] * 4)
        for folder in self.folder / FOLDER, long:
            folder.mkdir(parents=True)
            shutil.copy(CAPTURE, folder / "é.pcap")
        full = on_drive(self.folder / FOLDER)
        for folder in (
            FOLDER,
            f".\\{FOLDER}",
            f"Z:{FOLDER}",
            full,
            f"\\\\?\\{full}",
            f"{self.share()}\\{FOLDER}",
            on_drive(long),
        ):
            for name in "", "\\", r"\é.pcap", r"\*.PCAP", r"\?.pca[o-q]", r"\É*":
                with self.subTest(folder + name):
                    self.assertEqual(self.run_kparse("records", folder + name), self.records)
            for _ in range(2):
                self.run_kparse("records", "a.pcap", "-o", folder + r"\ü.txt")
            (written,) = self.folder.rglob("ü.txt")
            self.assertEqual(written.read_bytes().decode(), self.records)
            written.unlink()
        for name in "Gr*", r"*\*.pcap", FOLDER + '"':
            self.assertEqual(self.run_kparse("records", name), self.records)
        self.helper("pipe", "NUL", command=f'records "{FOLDER}\\" --full', status=2)
        self.assertIn("remove the backslash", self.said)
        self.run_kparse("records", "*.pca", status=3)
        self.assertIn("*.pca: No such file", self.said)

    def test_other_files_in_a_folder_with_such_a_name(self):
        keys = on_drive(self.file(f"{FOLDER}/keys.txt", KEYS.read_bytes()))
        decrypted = self.linux("records", TLS, "--keylog", KEYS)
        self.assertEqual(self.run_kparse("records", TLS, "--keylog", FOLDER + r"\*.txt"), decrypted)
        self.assertEqual(self.run_kparse("records", TLS, SSLKEYLOGFILE=keys), decrypted)
        shutil.copytree(SEGMENT.parent, self.folder / FOLDER / "orders-0")
        segment = f"{self.share()}\\{FOLDER}\\orders-0\\{SEGMENT.name}"
        self.assertEqual(self.run_kparse("records", segment), self.linux("records", SEGMENT))
        schema = self.file(f"{FOLDER}/t-value.avsc", '"int"')
        batches = [{"records": [{"value": "T"}]}]
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [{"records": batches}]}]}
        self.craft("avro", {"steps": [{"request": "Produce", "version": 9, "body": body}]})
        for option in ["--value-schema", "t=" + on_drive(schema)], ["--schemas", on_drive(schema.parent)]:
            self.assertEqual(self.run_kparse("records", "avro", "-f", "%s", *option).strip(), "42")
            self.run_kparse("records", "avro", *option, "-o", schema, status=2)
        self.file(f"{FOLDER}/.kparse.toml", "not toml")
        self.folder /= f"{FOLDER}/orders-0"
        self.run_kparse("lint", CAPTURE, status=2)
        self.assertIn(FOLDER + r"\.kparse.toml", self.said)

    def test_every_name_of_an_input_is_guarded(self):
        os.link(self.folder / "a.pcap", self.folder / "linked")
        full = on_drive(self.folder / "a.pcap")
        for name in (
            "A.PCAP",
            "a.pcap.",
            "a.pcap ",
            r"x\..\a.pcap",
            "linked",
            full,
            f"\\\\?\\{full}",
            self.share() + r"\a.pcap",
        ):
            for source in "a.pcap", "*.pcap", ".":
                self.run_kparse("extract", "--api", "Produce", source, "-o", name, status=2)
                self.assertIn("is also an input", self.said)
        self.run_kparse("report", "a.pcap", "-o", "neu-ä", "--save", r".\NEU-Ä.", status=2)
        self.assertIn("name the same file", self.said)
        for name in "a.pcap:x", "what?", "aux.txt", r".\NUL.html":
            self.run_kparse("report", "a.pcap", "-o", name, status=3)
            self.assertIn("Windows does not allow this name", self.said)
        self.assertEqual(self.run_kparse("report", "a.pcap", "-o", "NUL", "--save", "nul"), "")
        self.assertEqual(sorted(os.listdir(self.folder)), ["a.pcap", "linked"])
        self.assertEqual((self.folder / "a.pcap").read_bytes(), CAPTURE.read_bytes())

    def test_a_stream_replaces_no_capture_with_its_name_in_capitals(self):
        self.file("out/0-CLIENT.BIN", CAPTURE.read_bytes())
        self.run_kparse("decrypt", TLS, "--keylog", KEYS, "--streams", "out", status=2)
        self.assertIn("0-CLIENT.BIN: is a capture", self.said)

    def test_files_that_another_program_has_open(self):
        self.assertEqual(self.helper("hold", "a.pcap", "1", command="records a.pcap"), self.records)
        sheet = self.file("sheet", "earlier")
        for sharing, status in ("0", 2), ("1", 3):
            self.helper("hold", "sheet", sharing, command="report a.pcap -o sheet", status=status)
            self.assertIn("another program", self.said.lower())
            self.assertEqual((sheet.read_text(), sorted(os.listdir(self.folder))), ("earlier", ["a.pcap", "sheet"]))

    def test_pipes_are_binary(self):
        for options in "", " --from +0s":  # The second reads it twice.
            self.assertEqual(self.helper("pipe", "a.pcap", command="records -" + options), self.records)
            self.assertEqual(self.helper("named", "a.pcap", command=r"records \\.\pipe\kparse" + options), self.records)
        self.assertEqual(
            self.helper("pipe", SEGMENT, command="records -"), self.linux("records", "-", input=SEGMENT.read_bytes())
        )
        data = self.file("data", bytes(range(256)) + b"\r\n\x1a\n").read_bytes()
        exe = f'"{on_drive(EXE)}"'
        self.file("run.bat", f"@{exe} xerial encode < data | {exe} xerial decode > copy\r\n")
        subprocess.run(["wine", "cmd", "/c", "run.bat"], cwd=self.folder, input=b"", check=True)
        self.assertEqual((self.folder / "copy").read_bytes(), data)

    def test_ctrl_c_ends_a_pipe_with_its_result_and_files_without_one(self):
        other = (CAPTURE.read_bytes()[24:32] + struct.pack("<II", 1000, 1000) + bytes(1000)) * 2000
        self.file("stream", CAPTURE.read_bytes() + other)
        for words, status, content in (
            ("-", 0, self.records),
            ("- --from +0s", 0, self.records),
            ("a.pcap --keylog /dev/stdin", 3, "earlier"),
        ):
            result = self.file("out", "earlier")
            ended, shown = self.on_console(HELPER, "ctrl-c", "stream", command="records -o out " + words)
            self.assertEqual((ended, result.read_bytes().decode()), (status, content), shown)
            self.assertEqual(list(self.folder.glob(".kparse-*")), [])

    def test_a_console_shows_unicode(self):
        status, shown = self.on_console(EXE, "records", "a.pcap", "--color", "never", "--full")
        self.assertEqual(status, 0)
        self.assertIn("größe", shown)

    def test_a_file_over_4_gib(self):
        packets, size = CAPTURE.read_bytes(), 262_000
        with open(self.folder / "large.pcap", "wb") as file:
            file.write(packets[:24])
            while file.tell() < 1 << 32:
                file.write(packets[24:32] + struct.pack("<II", size, size))
                file.seek(size, os.SEEK_CUR)
            file.write(packets[24:])
        words = "report", "--format", "json", "large.pcap"
        report = self.run_kparse(*words)
        self.assertEqual(json.loads(report)["seen"]["records"], 240)
        self.assertEqual(report, self.linux(*words))

    def test_summaries_merge_on_the_other_system(self):
        for shard, run in enumerate((self.linux, self.run_kparse)):
            run("report", STALL, "--details", "--shard", f"{shard}/2", "--save", f"{shard}.kps")
        merged = self.run_kparse("merge", "*.kps", "--format", "json")
        self.assertEqual(merged, self.linux("merge", "0.kps", "1.kps", "--format", "json"))
        self.assertEqual(json.loads(merged)["incidents"][0]["cause"], "no-response")

    def test_paths_in_results(self):
        capture = on_drive(self.file("it's/b.pcap", (SAMPLES / "plaintext-to-tls-port.pcap").read_bytes()))
        self.assertIn(
            f'"file:///Z:{self.folder}/it%27s/b.pcap"',
            self.run_kparse("lint", "--format", "sarif", capture, status=(0, 1)),
        )
        self.assertIn(r"it''s\b.pcap'", html.unescape(self.run_kparse("report", "--format", "html", capture)))

    def test_habits_of_shells(self):
        self.assertEqual(self.run_kparse("frames", "/?"), self.run_kparse("frames", "--help"))
        self.run_kparse("records", "--topic", "'orders*'", "a.pcap")
        self.assertIn("which cmd.exe does not remove", self.said)
        self.run_kparse("records", "-f", r"k\n", "a.pcap", status=2)  # What a batch file leaves of "%t %k\n".
        self.assertIn("write each % as %%", self.said)

    def test_a_missing_feature_is_not_offered(self):
        missing = r"(?<![\w-])(-i|--interface|--duration|--ring|--filter|--registry[a-z-]*)(?![\w-])"
        for call in ("top -h", "lint -h", "records -h", "records --help", "completions bash"):
            with self.subTest(call):
                self.assertRegex(self.linux(*call.split()), missing)
                self.assertNotRegex(self.run_kparse(*call.split()), missing)
        self.run_kparse("report", status=2)
        self.assertIn("missing capture file (use - for standard input)", self.said)

    def test_a_missing_feature_names_an_alternative(self):
        with zipfile.ZipFile(self.folder / "a.zip", "w") as archive:
            archive.write(CAPTURE, "a.pcap")
        for call, status, advice in (
            ("report -i no-such-if0", 3, "dumpcap"),
            ("report a.pcap --filter tcp", 2, "--port"),
            ("report a.zip", 3, "extract it first"),
            (r"report a.zip\a.pcap", 3, "extract it first"),
            ("records a.pcap --registry http://127.0.0.1:0", 2, "--schemas"),
            ("proxy", 2, "WSL"),
            ("help conform", 2, "WSL"),
        ):
            with self.subTest(call):
                self.run_kparse(*call.split(), status=status)
                self.assertIn(advice, self.said)
        features = json.loads(self.run_kparse("--version", "--format", "json"))["features"]
        self.assertEqual(features, ["tls", "avro", "json-schema", "registry-traffic"])


if __name__ == "__main__":
    unittest.main()
