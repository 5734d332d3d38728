# SPDX-License-Identifier: MIT
"""Builds and drives the programs in clients/.

Each takes TOPIC IDEMPOTENCE [MECHANISM USER PASSWORD], and the brokers from KAFKA_BOOTSTRAP_SERVERS. IDEMPOTENCE is
true or false. TOPIC is also the client id, the group and the transactional id. Commands come on standard input:

    produce VALUE...   sends the values and waits for the acknowledgements
    commit VALUE...    sends them in a transaction
    abort VALUE...     sends them in a transaction that it then aborts
    consume COUNT      reads at least COUNT committed records in the group, and commits the offset

The reply to each is one line: "ok" and the values consumed, or "error" and Kafka's error code. The producers and the
consumer stay open between commands, so their metadata can go stale.
"""

import os
import select
import shutil
import subprocess
import sys
from pathlib import Path

from cluster import JAVA

SOURCES = Path(__file__).resolve().with_name("clients")
TIMEOUT_SECONDS = 60


class Missing(Exception):
    """A tool is not installed, or a download failed."""


def download(what, command, **options):
    done = subprocess.run(command, capture_output=True, text=True, **options)
    if done.returncode:
        raise Missing(f"{what} could not be fetched: {done.stderr.strip()[-500:]}")
    return done.stdout.strip()


def need(*programs):
    for program in programs:
        if not shutil.which(program):
            raise Missing(f"{program} is not installed")


def kafka_jars(folder):
    return download("Kafka", [SOURCES.parents[3] / "conformance/interop/broker_jars.sh", folder])


def python_with_librdkafka(folder):
    # Debian 12's librdkafka 2.0 is older than KIP-951.
    python, wanted, installed = folder / "venv/bin/python", SOURCES / "requirements.txt", folder / "requirements.txt"
    if not (python.exists() and installed.exists() and installed.read_text() == wanted.read_text()):
        download("pip", [sys.executable, "-m", "venv", "--clear", folder / "venv"])
        download("confluent-kafka", [python, "-m", "pip", "install", "--retries", "1", "-r", wanted])
        shutil.copy(wanted, installed)
    return python


def build(folder):
    """Returns the folder of Kafka's jars, the command of each client by name, and the admin program."""
    need("java", "javac", "mvn", "go", "kcat", "openssl")
    jars, python = kafka_jars(folder), python_with_librdkafka(folder)
    subprocess.run(["javac", "-proc:none", "-cp", f"{jars}/*", "-d", folder, SOURCES / "Client.java"], check=True)

    download("franz-go", ["go", "mod", "download"], cwd=SOURCES / "go")
    subprocess.run(["go", "build", "-buildvcs=false", "-o", f"{folder}/", "./..."], cwd=SOURCES / "go", check=True)

    quiet = "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"
    commands = {
        "java": [*JAVA, "-Xmx128m", quiet, "-cp", f"{jars}/*:{folder}", "Client"],
        "librdkafka": [python, SOURCES / "with_librdkafka.py"],
        "go": [folder / "client"],
    }
    return jars, commands, folder / "admin"


class KafkaError(Exception):
    """The client reported this error code to its application."""


class Client:
    def __init__(self, command, bootstrap, log):
        self.log = log
        environment = {**os.environ, "KAFKA_BOOTSTRAP_SERVERS": bootstrap}
        with open(log, "a") as errors:
            self.process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, env=environment, text=True
            )

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        with self.process:
            try:
                if not failure:
                    self.process.communicate(timeout=TIMEOUT_SECONDS)
                    assert self.process.returncode == 0, f"the client failed: {self.log.read_text()[-2000:]}"
            finally:
                self.process.kill()

    def ask(self, *words):
        print(*words, file=self.process.stdin, flush=True)
        ready = select.select([self.process.stdout], [], [], TIMEOUT_SECONDS)[0]
        reply = self.process.stdout.readline().split() if ready else []
        assert reply, f"the client did not reply to {words[0]}: {self.log.read_text()[-2000:]}"
        if reply[0] == "error":
            raise KafkaError(int(reply[1]))
        return reply[1:]
