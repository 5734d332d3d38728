# SPDX-License-Identifier: MIT
"""Which options the help lists: -h has the most used ones, and nothing lists an option that is always refused."""

import re
import socket
import unittest

from kit.kparse_case import SAMPLES, KparseCase

CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"
TLS, KEYS = SAMPLES.parent / "tls/tls13.pcap", SAMPLES.parent / "tls/tls13.keylog.txt"
REQUEST = "0000000e0012000000000007000464656d6f"
NO_INTERFACE = "no-such-if0"
REFUSED_BY_DECRYPT = "--api --topic --group --client --host --from --to --names --topic-id --topic-ids".split()

# In these tables, a key is an option or "COMMAND OPTION". VALUES also has the names that the help gives to values.
VALUES = {
    "API": "Produce",
    "BPF": "tcp",
    "DIR": "folder",
    "DURATION": "1s",
    "FATE": "stored",
    "FILE": "empty",
    "HOST": "10.0.0.1",
    "ID=NAME": "AAAAAAAAAAAAAAAAAAAAAg=orders",
    "INTERFACE": NO_INTERFACE,
    "IP": "10.0.0.1",
    "N": "5",
    "PORTS": "9092",
    "PROFILE": "kip82-varint",
    "RULE": "KP-CRC",
    "SEVERITY": "error",
    "SIZE": "2M",
    "TIME": "10s",
    "TOPIC=FILE": "orders=int64",
    "--baseline": "baseline.json",
    "--fault": "api=Produce,cut",
    "--from": "+0s",
    "--header-type": "id=int",
    "--listen": "0",
    "--map": "kafka:1={closed}",
    "--message": "ApiVersionsRequest",
    "--output": "result",
    "--payload": "consumer-assignment",
    "--properties": "client.properties",
    "--registry": "http://{closed}",
    "--registry-header": "A: b",
    "--registry-user": "user:password",
    "--ring": "2x1M",
    "--scenario": "baseline",
    "--set": "KP-SLOW.slow-ms=200",
    "--shard": "0/2",
    "--sort": "name",
    "--speed": "1000",
    "--target": "4.0",
    "--template": "%k",
    "--to": "+1h",
    "--trace-id": "4bf92f3577b34da6a3ce929d0e0e4736",
    "--version": "0",
    "audit --fail-on": "refused",
    "groups --table": "groups",
    "txns --table": "producers",
    "--table": "topics",
}
LIVE = f"-i {NO_INTERFACE}"
NEEDS = {
    "--api-key": "--payload coordinator-value",
    "--buffer": LIVE,
    "--captured-hosts": "--captured-on 10.0.0.1",
    "--captured-on": "--captured-hosts 10.0.0.1",
    "--cert": "--key empty",
    "--duration": LIVE,
    "--max-events": "--save saved.kps",
    "--port-only": "--port 9092",
    "--require-faults": "--fault api=Produce,cut",
    "--ring": f"{LIVE} -w recording",
    "--user": LIVE,
    "--write": LIVE,
    "conform --key": "--cert empty",
    "proxy --duration": "",
    "proxy --key": "--cert empty",
    "proxy --ring": "-w recording",
    "proxy --write": "",
}
ARGUMENTS = {
    "completions": ["bash"],
    "conform": ["{closed}", "--", "true"],
    "craft": ["empty"],
    "decode": [REQUEST],
    "decrypt": [TLS],
    "diff": [CAPTURE, CAPTURE],
    "encode": ["{}"],
    "man": [],
    "merge": ["summary.kps"],
    "proxy": ["{closed}", "--", "true"],
    "rules": [],
    "explain": [],
    "schema": [],
    "xerial": ["encode", "empty"],
}
USUAL_OPTIONS = {
    "craft": {"--output": ["result"]},
    "decrypt": {"--output": ["result"], "--keylog": [KEYS]},
    "encode": {"--message": ["ApiVersionsRequest"], "--version": ["0"], "--defaults": []},
    "extract": {"--output": ["result"], "--redact": []},
    "proxy": {"--listen": ["0"]},
}


def listed(text):
    """Each option's names, and the name of its value or "", in the order of the help."""
    text = re.sub(r"(?s)\nExamples:.*?(\nMost used options:|\Z)", "", text)
    rows = re.findall(r"(?m)^  (-[\w-]+(?:, -[\w-]+)*)(?: ('[^']+'|[^ \n]+))?", text)
    return [(names.split(", "), value) for names, value in rows]


def names_in(text):
    return [name for names, _ in listed(text) for name in names]


class Help(KparseCase):
    def commands(self):
        commands = re.findall(r"(?m)^  ([a-z]+)  ", self.run_kparse("--help"))
        self.assertIn("completions", commands)
        return commands

    def test_first_screen_explains_the_everyday_commands_and_names_the_rest(self):
        screen = self.run_kparse("-h")
        self.assertLessEqual(len(screen.splitlines()), 23)
        self.assertLessEqual(max(map(len, screen.splitlines())), 80)
        everyday = re.findall(r"(?m)^  ([a-z]+)  ", screen)
        self.assertEqual(everyday[:2], ["report", "records"])
        others = screen.partition("Also:")[2].partition("\n\n")[0].split()
        self.assertCountEqual(everyday + others, self.commands())

    def test_short_help_fits_a_screen_and_lists_what_its_examples_use(self):
        for command in self.commands():
            with self.subTest(command):
                short = self.run_kparse(command, "-h")
                self.assertLessEqual(len(short.splitlines()), 45)
                self.assertLessEqual(max(map(len, short.splitlines())), 80)
                examples = re.findall(rf"kparse {command}\b(.*?)(?: \| | -- |  #|$)", short.replace("\\\n", ""), re.M)
                self.assertGreater(len(examples), 2)  # Two are the usage and the last line.
                used = {word for example in examples for word in example.split() if re.match(r"--?[a-z]", word)}
                self.assertLessEqual(used - {"--help"}, set(names_in(short)))
                self.assertLessEqual(set(names_in(short)), set(names_in(self.run_kparse(command, "--help"))))

    def test_short_help_begins_with_the_most_used_options(self):
        for command, first, also in (
            ("report", "-o --output --format", "--separate --from --to --topic --client --keylog --all --details"),
            ("records", "--topic --api --key --header", "-f -c --offset --without-header --format"),
        ):
            names = names_in(self.run_kparse(command, "-h"))
            self.assertEqual(names[: len(first.split())], first.split())
            self.assertLessEqual(set(also.split()), set(names))
            self.assertFalse({"--max-events", "--memory-budget"} & set(names))

    def call_with(self, command, option, value_name):
        """The words of a correct call that has this option."""

        def look_up(table, default):
            return table.get(f"{command} {option}", table.get(option, default))

        value = look_up(VALUES, VALUES.get(value_name, value_name.split("|")[0]))
        options = {**USUAL_OPTIONS.get(command, {}), option: [value] if value_name else []}
        needed = look_up(NEEDS, "--registry http://{closed}" if option.startswith("--registry-") else "").split()
        arguments = ARGUMENTS.get(command, [CAPTURE])
        if option == "--interface" or "-i" in needed:
            arguments = arguments[:-1]
        elif option == "--register":
            arguments = []
        elif command == "encode" and option in ("--header", "--frame"):
            arguments = ['{"header": {}, "body": {}}']
        elif option == "--batch":
            options, arguments = {option: []}, ["empty"]
        return [command, *(word for name, values in options.items() for word in (name, *values)), *needed, *arguments]

    def test_every_listed_option_is_accepted(self):
        # It does not listen, so a registry or a broker at this address refuses at once.
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        closed = f"127.0.0.1:{reserved.getsockname()[1]}"
        (self.folder / "folder").mkdir()
        self.file("client.properties", "security.protocol=PLAINTEXT")
        self.run_kparse("report", "--details", "--save", "summary.kps", CAPTURE)
        self.run_kparse("lint", "--write-baseline", "baseline.json", CAPTURE)
        for command in self.commands():
            for names, value_name in listed(self.run_kparse(command, "--help")):
                option = next(name for name in names if name.startswith("--"))
                words = self.call_with(command, option, value_name)
                with self.subTest(f"{command} {option}"):
                    (self.folder / "result").unlink(missing_ok=True)
                    self.file("empty", "")
                    words = [str(word).replace("{closed}", closed) for word in words]
                    self.run_kparse(*words, status=(0, 1, 3))
                    self.assertNotIn("has no live capture", self.said)  # This refusal has status 3.

    def test_decrypt_explains_the_filters_that_it_does_not_list(self):
        fish = [line for line in self.run_kparse("completions", "fish").splitlines() if "decrypt" in line]
        texts = self.run_kparse("decrypt", "--help"), self.run_kparse("man", "decrypt").replace("\\-", "-")
        offered = set(re.findall(r"--[a-z-]+", "".join(texts) + "".join(fish).replace(" -l ", " --")))
        self.assertIn("--conversation", offered)
        self.assertFalse(offered & set(REFUSED_BY_DECRYPT))
        values = {names[0]: value for names, value in listed(self.run_kparse("frames", "--help"))}
        for option in REFUSED_BY_DECRYPT:
            with self.subTest(option):
                value_name = "all" if option == "--names" else values[option]
                self.run_kparse(*self.call_with("decrypt", option, value_name), status=2)
                self.assertIn("the only filters that work here are", self.said)
        self.run_kparse("schema", "--topic", "orders", status=2)
        self.assertRegex(self.said, r"commands that have it: (?!.*decrypt).*extract")


if __name__ == "__main__":
    unittest.main()
