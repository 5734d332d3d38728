# SPDX-License-Identifier: MIT
"""option_words.py KPARSE LIBRARY: the C interface reads option words as CLI11 does for the command."""

import ctypes
import os
import subprocess
import sys
import unittest
from pathlib import Path

COMMAND, LIBRARY = sys.argv[1], ctypes.CDLL(sys.argv[2])
CAPTURE = str(Path(__file__).resolve().parents[3] / "samples/captures/java-4.3-headers-lz4.pcap")
REQUEST = bytes.fromhex("0000000e0012000000000007000464656d6f")

for function in (LIBRARY.kparse_decode, LIBRARY.kparse_analyze, LIBRARY.kparse_summary_render):
    function.restype = ctypes.c_void_p
LIBRARY.kparse_result_error.restype = LIBRARY.kparse_result_data.restype = ctypes.c_char_p


def c_list(words):
    return (ctypes.c_char_p * (len(words) + 1))(*map(str.encode, words), None)


def taken(address):
    result = ctypes.c_void_p(address)
    error, data = LIBRARY.kparse_result_error(result), LIBRARY.kparse_result_data(result, None)
    LIBRARY.kparse_result_free(result)
    return error.decode(), data.decode()


def c_report(words):
    summary = ctypes.c_void_p()
    outcome = taken(LIBRARY.kparse_analyze(c_list([CAPTURE]), c_list(words), None, ctypes.byref(summary)))
    if summary:
        outcome = taken(LIBRARY.kparse_summary_render(summary, b"text"))
        LIBRARY.kparse_summary_free(summary)
    return outcome


def c_decode(words):
    return taken(LIBRARY.kparse_decode(REQUEST, ctypes.c_size_t(len(REQUEST)), c_list(words)))


def command(*words):
    wide = {**os.environ, "COLUMNS": "1000"}
    done = subprocess.run([COMMAND, *words], capture_output=True, text=True, env=wide, check=False)
    return done.stderr.splitlines()[0].split(": ", 1)[1] if done.returncode else "", done.stdout


class OptionWords(unittest.TestCase):
    def compare(self, cases, call, *arguments, fails):
        for case in cases:
            with self.subTest(case):
                expected = command(*arguments, *case.split())
                self.assertEqual(bool(expected[0]), fails, expected[0])
                self.assertEqual(call(case.split()), expected)

    def test_right_words(self):
        cases = [
            "--api=Produce,Fetch --api 3 --brief",
            "--api= Produce --to -1s",
            "--topic --all",
            "--brief=false --details=YES --all=0",
            "--lint --no-lint",
            "--no-lint=off --brief",
            "--brief --brief -qv",
            "--select KP-CRC,,KP-SLOW --set KP-SLOW.slow-ms=1",
            "--port 9092 --port-only --",
        ]
        self.compare(cases, c_report, "report", CAPTURE, fails=False)
        self.compare(["--api-key 0x10", "--version v0 --frame"], c_decode, "decode", REQUEST.hex(), fails=False)

    def test_wrong_words(self):
        cases = [
            "--topic",
            "--topik a",
            "-z",
            "--threads 1 --threads 2",
            "--threads many",
            "--max-batch much --port 0",
            "--api Prodcue",
            "--port-only",
            "--registry-token t",
            "--details=perhaps",
            "--names some",
            "--select ,",
            "--set KP-SLOW.slow-ms=1,2",
        ]
        self.compare(cases, c_report, "report", CAPTURE, fails=True)
        cases = ["--api-key x", "--api-key 4294967296", "--payload", "--payload --records", "--payload nothing"]
        self.compare(cases, c_decode, "decode", REQUEST.hex(), fails=True)

    def test_what_only_the_command_takes(self):
        for words, error in (
            ("--separate", "--separate is only for the command line"),
            ("-ilo", "--interface is only for the command line"),
            ("--detail", "unknown option '--detail'; did you mean --details?"),
            ("-- --all", "'--all' is neither an option nor the value of one"),
        ):
            self.assertEqual(c_report(words.split()), (error, ""))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
