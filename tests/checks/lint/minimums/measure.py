#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Installs releases of a client library and runs each against the broker of broker.sh.

Each program in clients/ takes BROKER TOPIC VALUE. It produces VALUE, consumes one record in the group named TOPIC,
commits, and prints "consumed " and the record's value. A release works if a first run consumes its own record and a
second run does too, which requires the first run's commit. The exit status is 1 unless every release works.

Old Python libraries need an old interpreter: set CLIENT_PYTHON to its path. Read the log of a failed run, because the
cause may be the interpreter or a dependency rather than the broker.

For example, start `broker.sh FOLDER`, and run `measure.py FOLDER sarama 1.41.0`. rskafka has no groups, so it is
measured without one.
"""

import argparse
import os
import shutil
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

HOST, PORT = "127.0.0.1", 19492
CLIENTS = Path(__file__).resolve().parent / "clients"
TIMEOUT_SECONDS = 30


def run(folder: Path, *command: str | Path) -> None:
    with (folder / "install.log").open("a") as log:
        subprocess.run(command, cwd=folder, stdout=log, stderr=log, check=True)


def release(version: str) -> list[int]:
    return [int(number) for number in version.split(".")]


def pypi(package: str, client: str, folder: Path, version: str) -> list[str]:
    python = os.environ.get("CLIENT_PYTHON", sys.executable)
    # A source build of confluent-kafka would link the system's librdkafka instead of the release under test.
    wheel = "--only-binary=confluent-kafka"
    packages = [f"{package}=={version}"]
    if package == "aiokafka":
        # Releases before 0.9 import kafka-python modules that its later releases removed.
        packages.append("kafka-python==1.4.6" if release(version) < [0, 6] else "kafka-python<=2.0.2")
    if not (folder / "lib").exists():
        run(folder, python, "-m", "pip", "install", "--no-compile", wheel, "--target=lib", *packages)
    return ["env", "PYTHONPATH=lib", python, str(CLIENTS / client)]


def npm(package: str, client: str, folder: Path, version: str) -> list[str]:
    run(folder, "npm", "install", "--prefix=.", "--ignore-scripts", "--no-audit", f"{package}@{version}")
    shutil.copy(CLIENTS / client, folder)
    return ["node", client]


def go(module: str, client: str, folder: Path, version: str) -> list[str]:
    source = (CLIENTS / client).read_text()
    if module == "github.com/IBM/sarama" and release(version) < [1, 40]:
        source = source.replace(module, "github.com/Shopify/sarama")
        module = "github.com/Shopify/sarama"
    (folder / "main.go").write_text(source)
    (folder / "go.mod").write_text(f"module client\n\ngo 1.21\n\nrequire {module} v{version}\n")
    run(folder, "go", "build", "-mod=mod", "-gcflags=all=-N -l", "-o", "client")
    return ["./client"]


def rskafka(folder: Path, version: str) -> list[str]:
    (folder / "src").mkdir(exist_ok=True)
    shutil.copy(CLIENTS / "rskafka.rs", folder / "src/main.rs")
    (folder / "Cargo.toml").write_text(f"""
        package = {{ name = "client", version = "1.0.0", edition = "2021" }}
        profile.dev.debug = false
        [dependencies]
        rskafka = {{ version = "={version}", default-features = false }}
        chrono = "0.4"
        tokio = {{ version = "1", features = ["macros", "rt"] }}
    """)
    run(folder, "cargo", "build")
    return ["target/debug/client"]


def java(folder: Path, version: str) -> list[str]:
    for artifact in (f"org.apache.kafka:kafka-clients:{version}", "org.slf4j:slf4j-api:1.7.36"):
        run(folder, "mvn", "--batch-mode", "dependency:copy", f"-Dartifact={artifact}", "-DoutputDirectory=.")
    run(folder, "javac", "-cp", "*", "-d", ".", CLIENTS / "Client.java")
    return ["java", "-XX:TieredStopAtLevel=1", "-cp", ".:*", "Client"]


# Each function installs a release into a folder and returns the command that runs the client there.
LIBRARIES: dict[str, Callable[[Path, str], list[str]]] = {
    "java": java,
    "librdkafka": partial(pypi, "confluent-kafka", "with_librdkafka.py"),
    "kafka-python": partial(pypi, "kafka-python", "with_kafka_python.py"),
    "aiokafka": partial(pypi, "aiokafka", "with_aiokafka.py"),
    "kafkajs": partial(npm, "kafkajs", "kafkajs.cjs"),
    "platformatic": partial(npm, "@platformatic/kafka", "platformatic.mjs"),
    "sarama": partial(go, "github.com/IBM/sarama", "sarama.go"),
    "franz-go": partial(go, "github.com/twmb/franz-go", "franz.go"),
    "kafka-go": partial(go, "github.com/segmentio/kafka-go", "kafka_go.go"),
    "rskafka": rskafka,
}


def create_topic(topic: str) -> None:
    """Sends Metadata v1, which makes the broker create the topic."""
    request = struct.pack(">hhih7sih", 3, 1, 0, 7, b"measure", 1, len(topic)) + topic.encode()
    with socket.create_connection((HOST, PORT), TIMEOUT_SECONDS) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        connection.recv(4096)
    time.sleep(1)


def measure(folder: Path, command: list[str]) -> str:
    topic = f"{folder.name}-{time.time_ns()}"
    create_topic(topic)
    for value in ("first", "second"):
        log = folder / f"{value}.log"
        with log.open("w") as output:
            timed = ["timeout", "--signal=KILL", str(TIMEOUT_SECONDS), *command, f"{HOST}:{PORT}", topic, value]
            status = subprocess.run(timed, cwd=folder, stdout=output, stderr=output).returncode
        if status or f"consumed {value}" not in log.read_text(errors="replace"):
            return f"fails, see {log}"
    return "works"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="receives the libraries and logs")
    parser.add_argument("library", choices=LIBRARIES)
    parser.add_argument("versions", nargs="+")
    options = parser.parse_args()
    all_work = True
    for version in options.versions:
        folder = options.folder.resolve() / f"{options.library}-{version}"
        folder.mkdir(parents=True, exist_ok=True)
        try:
            result = measure(folder, LIBRARIES[options.library](folder, version))
        except subprocess.CalledProcessError:
            result = f"not installed, see {folder / 'install.log'}"
        print(f"{options.library} {version}: {result}", flush=True)
        all_work &= result == "works"
    return 0 if all_work else 1


if __name__ == "__main__":
    sys.exit(main())
