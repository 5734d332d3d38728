# SPDX-License-Identifier: MIT
"""A real Kafka broker on loopback, with a Java consumer and a librdkafka consumer for each partition of one topic."""

import os
import signal
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path

from bad_batches import AFTER, valid_batch
from kit import wire
from kit.encoding import sized, string

TOPIC = "orders"
NOT_READY = (3, wire.NOT_LEADER_OR_FOLLOWER)  # 3 is UNKNOWN_TOPIC_OR_PARTITION.


def produce_request(partition, records):
    """Version 7, which is the first that allows zstd."""
    data = wire.array([string(TOPIC) + wire.array([wire.numbers("i", partition) + sized(records)])])
    return wire.request(wire.PRODUCE, 7, 1, string(None) + wire.numbers("hi", -1, 30000) + data)


def error_of(response):
    return struct.unpack_from(">h", response, 16 + len(string(TOPIC)) + 4)[0]


class Broker:
    def __init__(self, jars, folder, partitions):
        self.folder = Path(folder)
        with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
            self.port, controller = one.getsockname()[1], f"127.0.0.1:{other.getsockname()[1]}"
        self.address = f"127.0.0.1:{self.port}"
        properties = [
            "process.roles=broker,controller",
            "node.id=1",
            f"controller.quorum.voters=1@{controller}",
            "controller.listener.names=CONTROLLER",
            f"listeners=PLAINTEXT://{self.address},CONTROLLER://{controller}",
            "log.dirs=data",
            "log.cleaner.dedupe.buffer.size=2097152",
            "log.retention.ms=-1",
            "log.index.size.max.bytes=4096",
        ]
        (self.folder / "server.properties").write_text("\n".join(properties))
        java = ["java", "-Xmx500m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{jars}/*"]
        java += ["-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "--enable-native-access=ALL-UNNAMED"]
        java += [Path(__file__).resolve().with_name("RealReaders.java")]
        java += ["server.properties", self.address, TOPIC, str(partitions)]
        self.java = subprocess.Popen(java, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def __enter__(self):
        self.next_line()
        return self

    def __exit__(self, *_):
        self.java.kill()
        self.java.wait()

    def next_line(self):
        return next(line for line in self.java.stdout if line.startswith("@@")).split()[1:]

    def produce(self, partition, records):
        """Returns the error code."""
        while True:
            with socket.create_connection(("127.0.0.1", self.port), timeout=120) as connection:
                connection.sendall(produce_request(partition, records))
                with connection.makefile("rb") as stream:
                    response = sized(stream.read(int.from_bytes(stream.read(4))))
            if error_of(response) not in NOT_READY:
                return error_of(response)
            time.sleep(0.1)

    def store(self, partition, batch):
        """Produces `batch`, then a valid one. Returns its error code. If it is refused, it is put in the log file."""
        error = self.produce(partition, batch)
        if error != 0:
            assert self.produce(partition, valid_batch(len(batch))) == 0
            with (self.folder / f"data/{TOPIC}-{partition}/{0:020}.log").open("r+b") as segment:
                segment.write(batch)
        assert self.produce(partition, AFTER) == 0
        return error

    def read_with_java(self, partition):
        print(partition, file=self.java.stdin, flush=True)
        return self.next_line()

    def read_with_librdkafka(self, partition, package):
        """`package` is the folder that has confluent-kafka. The last word may be "hang" or "crash"."""
        script = Path(__file__).resolve().with_name("librdkafka_reader.py")
        command = [sys.executable, "-B", script, self.address, TOPIC, str(partition)]
        environment = os.environ | {"PYTHONPATH": str(package)}
        done = subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode <= 0, done.stderr
        end = {0: [], -signal.SIGXCPU: ["hang"]}.get(done.returncode, ["crash"])
        return done.stdout.split() + end
