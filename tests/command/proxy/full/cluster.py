# SPDX-License-Identifier: MIT
"""Two Kafka brokers on free ports of the loopback interface, and what their logs say."""

import contextlib
import json
import socket
import subprocess
import time

HOST = "127.0.0.1"
NODES = (1, 2)
USER, PASSWORD = "alice", "correct-horse-battery"
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"]
LISTENERS = ("PLAINTEXT", "SSL", "SASL_SSL", "INTERNAL", "CONTROLLER")


def free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for _ in range(count)]


def make_certificate(folder, name, *options):
    """Writes NAME.pem and NAME.key. The certificate is self-signed unless the options name a CA."""
    command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc"]
    command += ["-days", "2", "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.pem", *options]
    subprocess.run(command, cwd=folder, check=True, capture_output=True)


class Cluster:
    """Broker 1 is also the controller. The folder gets ca.pem, other-ca.pem, client.pem, client.key and the logs."""

    def __init__(self, folder, jars):
        self.folder, self.jars = folder, jars
        self.processes = []
        ports = iter(free_ports(len(NODES) * len(LISTENERS)))
        self.addresses = {(node, name): f"{HOST}:{next(ports)}" for node in NODES for name in LISTENERS}

    def address(self, listener, node=1):
        return self.addresses[node, listener]

    def settings(self, node):
        listeners = [f"{name}://{self.address(name, node)}" for name in LISTENERS if node == 1 or name != "CONTROLLER"]
        module = "org.apache.kafka.common.security"
        return {
            "node.id": node,
            "process.roles": "broker,controller" if node == 1 else "broker",
            "controller.quorum.voters": f"1@{self.address('CONTROLLER')}",
            "controller.listener.names": "CONTROLLER",
            "inter.broker.listener.name": "INTERNAL",
            "listeners": ",".join(listeners),
            "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL,"
            "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "ssl.keystore.type": "PEM",
            "ssl.keystore.location": "keystore.pem",
            "ssl.truststore.type": "PEM",
            "ssl.truststore.location": "ca.pem",
            "listener.name.ssl.ssl.client.auth": "requested",
            "sasl.enabled.mechanisms": "SCRAM-SHA-256,PLAIN",
            "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config": f"{module}.scram.ScramLoginModule required;",
            "listener.name.sasl_ssl.plain.sasl.jaas.config": f"{module}.plain.PlainLoginModule required "
            f'user_{USER}="{PASSWORD}";',
            "log.dirs": f"data-{node}",
            "log.cleaner.dedupe.buffer.size": 2097152,
            "num.network.threads": 1,
            "num.io.threads": 2,
            "auto.create.topics.enable": "false",
            "auto.leader.rebalance.enable": "false",
            "broker.session.timeout.ms": 60000,  # a busy machine must not move leaders
            "replica.fetch.wait.max.ms": 100,
            "replica.fetch.backoff.ms": 100,
            "group.initial.rebalance.delay.ms": 0,
            # Two partitions each, so that both brokers are coordinators.
            "offsets.topic.num.partitions": 2,
            "offsets.topic.replication.factor": 1,
            "transaction.state.log.num.partitions": 2,
            "transaction.state.log.replication.factor": 1,
            "transaction.state.log.min.isr": 1,
        }

    def make_certificates(self):
        signed = ["-CA", "ca.pem", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE"]
        make_certificate(self.folder, "ca")
        make_certificate(self.folder, "other-ca")
        make_certificate(self.folder, "client", *signed)
        make_certificate(self.folder, "broker", *signed, "-addext", f"subjectAltName=IP:{HOST}")
        keystore = "".join((self.folder / name).read_text() for name in ("broker.key", "broker.pem"))
        (self.folder / "keystore.pem").write_text(keystore)

    def start(self):
        self.make_certificates()
        java = [*JAVA, "-Xmx400m", "-cp", f"{self.jars}/*"]
        for node in NODES:
            name = f"broker-{node}.properties"
            (self.folder / name).write_text("".join(f"{key}={value}\n" for key, value in self.settings(node).items()))
            storage = ["kafka.tools.StorageTool", "format", "--config", name, "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAg"]
            storage += ["--add-scram", f"SCRAM-SHA-256=[name={USER},password={PASSWORD}]"]
            broker = ["-Dorg.slf4j.simpleLogger.log.kafka.request.logger=debug", "kafka.Kafka", name]
            with open(self.folder / f"broker-{node}.log", "w") as log:
                options = {"cwd": self.folder, "stdin": subprocess.DEVNULL, "stdout": log, "stderr": log}
                subprocess.run([*java, *storage], check=True, **options)
                self.processes.append(subprocess.Popen([*java, *broker], **options))
        deadline = time.monotonic() + 240
        while not all("Kafka Server started" in self.log(node) for node in NODES):
            if time.monotonic() > deadline or any(process.poll() is not None for process in self.processes):
                raise RuntimeError(f"the brokers did not start: see their logs in {self.folder}")
            time.sleep(0.5)

    def stop(self):
        for process in self.processes:
            process.kill()
            process.wait()

    def log(self, node):
        """Its complete lines."""
        return (self.folder / f"broker-{node}.log").read_text(errors="replace").rpartition("\n")[0]

    def requests(self, client_id):
        """The entries of both request logs for a client. Each gets "server", the address that took the request."""
        entries = []
        for node in NODES:
            for line in self.log(node).splitlines():
                if f'"clientId":"{client_id}"' in line:
                    entry = json.loads(line.partition("Completed request:")[2])
                    entries.append({**entry, "server": entry["connection"].partition("-")[0]})
        return entries

    def failed_handshakes(self):
        """A client that went round the proxy to a TLS listener would show here, because it speaks plaintext."""
        return sum(self.log(node).count("SSL handshake failed") for node in NODES)
