#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""conform_test.py KPARSE FOLDER [UNITTEST OPTION...]: kparse conform with the sample producers and two real brokers.

FOLDER keeps the downloads, and FOLDER/conform the logs and recordings of the last run.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import unittest
from pathlib import Path

import clients
from cluster import JAVA, Cluster

SAMPLES = Path(__file__).resolve().parents[4] / "samples/conform"


def fetch_clients(folder):
    """Returns the folder of Kafka's jars, and the command of each sample."""
    clients.need("java", "javac", "mvn", "node", "npm", "kcat", "openssl")
    jars, python = clients.kafka_jars(folder), clients.python_with_librdkafka(folder)
    subprocess.run(["javac", "-proc:none", "-cp", f"{jars}/*", "-d", folder, SAMPLES / "Producer.java"], check=True)
    if not (folder / "node_modules/kafkajs").exists():
        clients.download("KafkaJS", ["npm", "install", "--ignore-scripts", "--prefix", folder, "kafkajs@2.2.4"])
    os.environ["NODE_PATH"] = str(folder / "node_modules")
    return jars, {
        "java": [*JAVA, "-Xmx128m", "-cp", f"{jars}/*:{folder}", "Producer"],
        "librdkafka": [python, SAMPLES / "producer.py"],
        "kafkajs": ["node", SAMPLES / "producer.js"],
    }


class Conform(unittest.TestCase):
    def conform(self, client, *options, listener="PLAINTEXT", status=0):
        command = [KPARSE, "conform", f"{listener}://{CLUSTER.address(listener)}", "--format", "json", *options]
        done = subprocess.run(
            [*command, "--recordings", client, "--", *COMMANDS[client]], cwd=CLUSTER.folder, capture_output=True
        )
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        listed = subprocess.run(["kcat", "-L", "-b", CLUSTER.address("PLAINTEXT")], capture_output=True, check=True)
        self.assertNotIn(b"kparse-conform", listed.stdout)
        return json.loads(done.stdout)["scenarios"]

    def test_java(self):
        self.assertTrue(all(scenario["idempotent"] for scenario in self.conform("java", "--ordered")))

    def test_librdkafka_over_tls(self):
        settings = CLUSTER.folder / "client.properties"
        settings.write_text("security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=ca.pem\n")
        self.conform("librdkafka", "--ordered", "--properties", settings, listener="SSL")

    def test_kafkajs_loses_a_record(self):
        scenarios = self.conform("kafkajs", "--timeout", "15s", status=1)
        self.assertEqual(scenarios[0]["verdict"], "pass")
        self.assertIn("lost", [failure["kind"] for scenario in scenarios for failure in scenario["failures"]])


if __name__ == "__main__":
    KPARSE, folder = (Path(argument).resolve() for argument in sys.argv[1:3])
    try:
        jars, COMMANDS = fetch_clients(folder)
    except clients.Missing as reason:
        print(f"skipped: {reason}")
        sys.exit(77)
    shutil.rmtree(folder / "conform", ignore_errors=True)
    (folder / "conform").mkdir()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the brokers are stopped
    CLUSTER = Cluster(folder / "conform", jars)
    try:
        CLUSTER.start()
        unittest.main(argv=[sys.argv[0], *sys.argv[3:]], verbosity=2)
    finally:
        CLUSTER.stop()
