# SPDX-License-Identifier: MIT
"""Errors lead to the right option or command."""

import gzip
import re
import unittest

from kit.kparse_case import SAMPLES, KparseCase

CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"


class Hints(KparseCase):
    def hint(self, *words):
        self.run_kparse(*words, status=2)
        return self.said.splitlines()[0].partition("; ")[2]

    def test_habits(self):
        for typed, hint in {
            "records -t": "use --topic",
            "records -J": "use --format ndjson",
            "report --json": "use --format json",
            "dump --csv": "this command has --format text|ndjson",
            "frames --since": "use --from",
            "frames --limit": "use --count",
            "trace -c": "use --limit",
            "frames -topic": "did you mean --topic?",
            "frames --prot": "did you mean --port?",
            "records --sort": "commands that have it: top",
            "records --part1": "",
            "decode --since": "",
            "lag": "use kparse groups",
            "list": "use kparse frames",
            "link": "",
        }.items():
            self.assertEqual(self.hint(*typed.split()), hint, typed)

    def test_hints_name_only_options_of_the_command(self):
        for command in re.findall(r"(?m)^  ([a-z]+)  ", self.run_kparse("--help")):
            options = re.findall(r"(?m)^  (?:-., )?(--[a-z-]+)", self.run_kparse(command, "--help"))
            for word in "-t -b -G -J -Y -X -s -d -K --since --max-messages --describe --sort-by".split():
                self.assertLessEqual(set(re.findall(r"--[a-z-]+", self.hint(command, word))), set(options))

    def test_own_files_as_captures(self):
        for number, (words, advice) in enumerate(
            [
                ("report --save", "kparse merge"),
                ("report --format json -o", "kparse diff"),
                ("report --format html -o", "browser"),
                ("lint --write-baseline", "kparse lint --baseline"),
                ("lint --format json -o", "result of kparse"),
                ("lint --select KP-CRC --format json -o", "result of kparse"),
                ("lint --format sarif -o", "result of kparse"),
                ("groups --format json -o", "result of kparse"),
                ("records --format csv -o", "result of kparse"),
                ("dump --format ndjson -o", "result of kparse"),
                ("report -o", "result of kparse"),
                ("frames -o", "result of kparse"),
            ]
        ):
            path = self.folder / f"result{number}"
            self.run_kparse(*words.split(), path, CAPTURE)
            for name in path, self.file("packed.gz", gzip.compress(path.read_bytes())):
                self.run_kparse("report", name, status=3)
                self.assertIn(advice, self.said)

    def test_a_folder_of_summaries(self):
        self.run_kparse("report", "--save", "a.kps", CAPTURE)
        self.run_kparse("report", self.folder, status=3)
        self.assertIn("kparse merge", self.said)


if __name__ == "__main__":
    unittest.main()
