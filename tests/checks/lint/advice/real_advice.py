#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""real_advice.py KPARSE FOLDER: every setting in kparse's texts exists, and every Kafka command in them works.

Kafka and librdkafka are fetched into FOLDER. The texts come from the sources, since no capture brings out all of them.
"""

import ctypes
import re
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from kit.tally import conclude_with_problems

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[3]
TABLE = ROOT / "libkparse/src/checks/lint/text/settings.cpp"
KAFKA, CONFLUENT_KAFKA = "4.4.0", "2.17.0"

# Any other dotted word counts as a setting, so that a misspelled one cannot pass.
NOT_SETTINGS = re.compile(
    r"(kafka|kparse|frame|tcp|google|confluent|java|org|io|listener\.name)\..*"
    r"|.*\.(pcap|pcapng|zst|gz|json|ndjson|csv|html|txt|md|kps|lua|yaml|xml|py|sh|pem|log|bin|snappy|sarif|avsc|proto"
    r"|properties|exe|com|de|dev|arrow|prom)"
    r"|acme\.tenant|brokers\.host|topics\.name|customer\.name|stamp\.file|partition\.metadata"
    r"|facts\.(control|fate)|path\.to\.member"
)
# Only the user of one library reads these files' texts. The second is about a Java properties file.
ONE_LIBRARY = {"libraries.cpp": "librdkafka", "properties.cpp": "java"}
# KIP-724. A text that names it must also name a release.
REMOVED = {"message.format.version"}

TOOLS = {
    "kafka-configs": "org.apache.kafka.tools.ConfigCommand",
    "kafka-consumer-groups": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
    "kafka-topics": "org.apache.kafka.tools.TopicCommand",
    "kafka-transactions": "org.apache.kafka.tools.TransactionsCommand",
}
PLACEHOLDERS = {"TOPIC": "orders", "N": "0", "OFFSET": "0", "ID": "open-1", "GROUP": "billing"}
# In order, each with a pattern for its output. RealKafka.java creates what they find.
RUNS = [
    ("kafka-topics --describe", r"Topic: orders\s+TopicId: \S{22}"),
    ("kafka-topics --describe --under-min-isr-partitions", r"Topic: thin\s+Partition: 0"),
    ("kafka-configs --describe --entity-type users --entity-type clients", r"alice.*billing.*producer_byte_rate"),
    ("kafka-consumer-groups --describe --group GROUP", r"billing\s+orders\s+1\s+0\s"),
    ("kafka-transactions list", r"open-1.*Ongoing"),
    ("kafka-transactions describe-producers --topic TOPIC --partition N", r"\s0\s+status"),
    ("kafka-transactions find-hanging --topic TOPIC", r"Duration\S*\s+status"),
    ("kafka-transactions abort --topic TOPIC --partition N --start-offset OFFSET", ""),
    ("kafka-transactions describe-producers --topic TOPIC --partition N", r"\sNone\s+status"),
    ("kafka-transactions forceTerminateTransaction --transactionalId ID", ""),
    ("kafka-transactions list", r"open-1.*(Empty|Abort)"),
]
# A tool, a subcommand if it has any, and options with their values.
COMMAND = re.compile(
    r"\bkafka-(transactions(\.sh)? [\w-]+|[a-z-]+(\.sh|(?= --)))( --entity-type \w+| --[\w-]+( [A-Z]+\b)?)*"
)
SETTING = re.compile(r"(?<![\w./*-])([a-z]{2,}(?:\.[a-z]{2,})+)(?![\w(-]|\.\w)(?:=(\w+))?")


def texts():
    """Yields the name of a file and a text for people in it."""
    token = re.compile(r"""//.*|'(?:[^'\\]|\\.)'|((?:"(?:[^"\\\n]|\\.)*"\s*(?:<<\s*(?="))?)+)""")
    for folder in "libkparse/src", "tools", "dissector":
        for path in sorted((ROOT / folder).rglob("*")):
            if path.name == "error_severity.txt":
                yield from ((path.name, t) for t in re.findall(r"(?m)^ +(?:advice|guess) +(.*)", path.read_text()))
            elif path.suffix in (".cpp", ".h", ".c", ".def", ".inc", ".lua") and path != TABLE:
                for literals in token.findall(path.read_text()):
                    text = "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literals)).replace("\\n", " ")
                    if " " in text:
                        yield path.name, text


def fetch(target, command):
    """Runs a command that fills the folder "incomplete", and skips the test if that fails."""
    if target.exists():
        return
    if not shutil.which(command[0]) or subprocess.run(command, cwd=target.parent, check=False).returncode:
        print(f"skipped: {command[0]} could not fetch {target.name}, so no advice was checked")
        sys.exit(77)
    (target.parent / "incomplete").rename(target)


def run_kafka(jars):
    """Returns Kafka's settings as (owner, name), and the output of each of RUNS."""
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        broker, controller = (f"127.0.0.1:{s.getsockname()[1]}" for s in (one, other))
    lines = []
    for command, _ in RUNS:
        tool, *words = command.split()
        lines.append(" ".join([TOOLS[tool], "--bootstrap-server", broker, *(PLACEHOLDERS.get(w, w) for w in words)]))
    properties = [
        "process.roles=broker,controller",
        "node.id=1",
        f"controller.quorum.voters=1@{controller}",
        "controller.listener.names=CONTROLLER",
        f"listeners=PLAINTEXT://{broker},CONTROLLER://{controller}",
        "log.dirs=data",
        "log.cleaner.dedupe.buffer.size=2097152",
    ]
    for topic in "offsets.topic", "transaction.state.log":
        properties += [f"{topic}.{name}=1" for name in ("num.partitions", "replication.factor", "min.isr")]
    java = ["java", "-Xmx500m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{jars}/*"]
    java += [str(HERE / "RealKafka.java"), "server.properties", broker]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "server.properties").write_text("\n".join(properties))
        done = subprocess.run(java, cwd=folder, input="\n".join(lines), text=True, capture_output=True, timeout=400)
    if done.returncode:
        sys.exit(done.stdout + done.stderr)
    _, settings, *outputs = done.stdout.split("@@\n")
    return {tuple(line.split()) for line in settings.splitlines()}, outputs


class Settings:
    def __init__(self, of_kafka, package):
        self.of_kafka = of_kafka
        self.librdkafka = ctypes.CDLL(str(next(package.rglob("librdkafka*.so*"))))
        self.librdkafka.rd_kafka_conf_new.restype = ctypes.c_void_p
        self.table = dict(re.findall(r'\{"(.*?)", "(.*?)"\}', TABLE.read_text()))

    def has(self, owner, word):
        name, _, value = word.partition("=")
        if owner != "librdkafka":
            return (owner, name) in self.of_kafka
        unknown_name = -2
        conf, error = ctypes.c_void_p(self.librdkafka.rd_kafka_conf_new()), ctypes.create_string_buffer(512)
        result = self.librdkafka.rd_kafka_conf_set(conf, name.encode(), (value or "1").encode(), error, len(error))
        return result == 0 if value else result != unknown_name and b"not supported" not in error.value

    def fits(self, file, match):
        """Whether the setting exists for everybody who may read the text."""
        word, name, before, after = match[0], match[1], match.string[: match.start()], match.string[match.end() :]
        if name in REMOVED:
            return re.search(r"\d\.\d", match.string)
        if owner := re.search(r"(broker|topic)'s $", before) or re.match(r" (?:in |\()(librdkafka|Java)", after):
            return self.has(owner[1].lower(), word)
        if file in ONE_LIBRARY:
            return self.has(ONE_LIBRARY[file], word)
        if self.has("java", word):
            return word in self.table or name in self.table or self.has("librdkafka", word)
        of_client = re.search(r"(client|producer|consumer)'s $", before)
        return not of_client and any(self.has(owner, word) for owner in ("broker", "topic", "group"))


def checks(settings, outputs):
    """Yields whether something holds, and what to print if it does not."""
    for java, librdkafka in settings.table.items():
        yield settings.has("java", java), f"the table: Java lacks {java}"
        yield " " in librdkafka or settings.has("librdkafka", librdkafka), f"the table: librdkafka lacks {librdkafka}"
    for text in "Raise max.wait.ms.", "Raise max.block.ms.", "Raise fetch.wait.max.ms.", "the topic's linger.ms":
        yield not settings.fits("", SETTING.search(text)), f"this test accepts: {text}"
    suggested = set()
    for file, text in texts():
        for match in SETTING.finditer(text):
            if not NOT_SETTINGS.fullmatch(match[1]):
                yield settings.fits(file, match), f"{file}: not every reader has the setting {match[0]}"
        suggested |= {match[0].replace(".sh", "") for match in COMMAND.finditer(text)}
    for command in sorted(suggested):
        yield command in dict(RUNS), f"RUNS lacks: {command}"
    for (command, pattern), output in zip(RUNS, outputs, strict=True):
        yield command in suggested, f"no text suggests: {command}"
        yield output.endswith("status 0\n") and re.search(pattern, output), f"{command} printed:\n{output}"


def main():
    folder = Path(sys.argv[2]).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    if not shutil.which("javac"):
        print("skipped: javac is not installed, so no advice was checked")
        return 77
    jars, package = folder / f"kafka-{KAFKA}", folder / f"confluent-kafka-{CONFLUENT_KAFKA}"
    maven = ["mvn", "-q", "-B", "-f", HERE / "pom.xml", f"-Dkafka={KAFKA}", "dependency:copy-dependencies"]
    fetch(jars, [*maven, f"-DoutputDirectory={folder}/incomplete"])
    pip = [sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target", "incomplete"]
    fetch(package, [*pip, f"confluent-kafka=={CONFLUENT_KAFKA}"])
    of_kafka, outputs = run_kafka(jars)
    results = list(checks(Settings(of_kafka, package), outputs))
    wrong = sorted({complaint for holds, complaint in results if not holds})
    return conclude_with_problems(len(results), wrong)


if __name__ == "__main__":
    sys.exit(main())
