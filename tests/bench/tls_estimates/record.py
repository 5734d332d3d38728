#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Records heavy, pipelined TLS traffic of a real Kafka broker on loopback, as NAME.pcap and NAME.keylog.txt.

Needs Java 25, Maven, Node, Go, OpenSSL, and tcpdump with the right to capture. Downloads are kept in OUT_DIR/work.

Each program in clients/ takes SERVER TOPIC LOAD [SETTING=VALUE]... and runs until it is killed. LOAD is "consume", or
BURST,PAUSE,SMALLEST,LARGEST: send BURST records with sizes spread log-uniformly, wait PAUSE milliseconds, and repeat.
"""

import argparse
import contextlib
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent
TLS13, TLS12, CONTROLLER = 19593, 19594, 19595
SECONDS, MAX_BYTES = 14, 58_000_000
JAVA = ["java", "-Xmx700m", "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"]
CLIENTS = {
    "java": [*JAVA, "-cp", "lib/*:.", "Client"],
    "rdkafka": ["venv/bin/python", str(HERE / "clients/librdkafka.py")],
    "kafkajs": ["node", str(HERE / "clients/kafkajs.cjs")],
    "franz": ["./franz"],
}
DEEP = "acks=1 enable.idempotence=false max.in.flight.requests.per.connection=10"
# Name: partitions, the producer's load and settings, and the consumer's settings (None for no consumer). A name begins
# with its client. Small batches or bursts keep the pipeline full without exceeding MAX_BYTES in a few seconds.
SCENARIOS: dict[str, tuple[int, str, str | None]] = {
    "java-fast": (24, "1000,0,20,60 batch.size=128 max.request.size=600", None),
    "java-small": (24, "1000,0,20,60 batch.size=128 max.request.size=1500", None),
    "java-wide": (96, "6000,400,50,200 batch.size=1024", "fetch.min.bytes=500000"),
    "java-large": (24, "12,800,50000,500000 max.request.size=520000", ""),
    "java-mixed": (24, f"60,250,20,100000 batch.size=4096 max.request.size=101000 {DEEP}", ""),
    "java-linger0": (24, "1,1,100,1000 linger.ms=0", ""),
    "java-zstd": (96, "60,10,100,1000 compression.type=zstd", "fetch.min.bytes=200000"),
    "java-acks0": (24, "5,1,50,500 acks=0 linger.ms=0", None),
    "java-transactions": (24, "300,20,100,1000 transactional.id=t batch.size=1024", "isolation.level=read_committed"),
    "java-tls12": (24, "300,50,50,1000 batch.size=1024", ""),
    "rdkafka-small": (24, "1000,0,20,60 batch.num.messages=5 acks=1", None),
    "rdkafka-idempotent": (96, "100,20,50,500 enable.idempotence=true", "fetch.min.bytes=200000"),
    "rdkafka-large": (24, "10,800,50000,500000", ""),
    "rdkafka-mixed": (24, "30,150,20,100000 linger.ms=0 acks=1", ""),
    "rdkafka-tls12": (24, "40,10,100,1000 compression.type=lz4", ""),
    "kafkajs-small": (24, "10,0,50,500", None),
    "franz-mixed": (96, "10,5,20,5000", ""),
}
# These topics are flushed to disk at every write. As with replication, the broker is then slower than the producer.
FLUSHED = "java-small java-large java-mixed java-tls12 rdkafka-idempotent rdkafka-large franz-mixed".split()
PREPARE = f"""
ln -sfn "$("$0/../../conformance/interop/broker_jars.sh" .)" lib
mvn --quiet --batch-mode dependency:copy -Dartifact=name.neykov:extract-tls-secrets:4.0.0 -DoutputDirectory=.
javac -cp 'lib/*' -d . "$0/clients/Client.java"
[ -d venv ] || "{sys.executable}" -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check confluent-kafka==2.17.0
npm install --silent --prefix . kafkajs@2.2.4
cp "$0"/../../command/proxy/full/clients/go/go.* "$0/clients/franz.go" . && go build franz.go
new="openssl req -x509 -newkey rsa:2048 -nodes"
$new -subj /CN=ca -keyout ca.key -out ca.pem
$new -subj /CN=broker -keyout broker.key -out broker.crt -CA ca.pem -CAkey ca.key -addext subjectAltName=IP:127.0.0.1
cat broker.key broker.crt >broker.pem
rm -rf data keys.txt
java -cp 'lib/*' kafka.tools.StorageTool format -c server.properties -t AAAAAAAAAAAAAAAAAAAAAg >format.log
"""
PROPERTIES = f"""
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:{CONTROLLER}
controller.listener.names=CONTROLLER
inter.broker.listener.name=INTERNAL
listeners=SSL://127.0.0.1:{TLS13},OLD://127.0.0.1:{TLS12},CONTROLLER://127.0.0.1:{CONTROLLER},INTERNAL://127.0.0.1:19592
listener.security.protocol.map=SSL:SSL,OLD:SSL,CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT
listener.name.old.ssl.enabled.protocols=TLSv1.2
ssl.keystore.type=PEM
ssl.keystore.location=broker.pem
log.dirs=data
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
group.initial.rebalance.delay.ms=0
"""
CREATE_TOPIC = """
import sys
from confluent_kafka.admin import AdminClient, NewTopic
admin = AdminClient({"bootstrap.servers": "127.0.0.1:19592"})
name, partitions, flush = sys.argv[1:]
topic = NewTopic(name, int(partitions), config={"flush.messages": "1"} if flush == "True" else {})
admin.create_topics([topic], request_timeout=90)[name].result()
"""


@contextlib.contextmanager
def running(command: list[str], log: str) -> Iterator[None]:
    """Runs a program for the length of the block, and fails if it ends earlier."""
    with open(log, "w") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            yield
            if process.poll() is not None:
                sys.exit(f"{command[0]} ended early: see {Path(log).resolve()}")
        finally:
            process.terminate()


def record(name: str, topic: str, result: Path) -> None:
    partitions, producer, consumer = SCENARIOS[name]
    with open("topics.log", "w") as log:
        arguments = [topic, str(partitions), str(name in FLUSHED)]
        subprocess.run(["venv/bin/python", "-c", CREATE_TOPIC, *arguments], stderr=log, check=True)
    time.sleep(2)  # the broker may still answer the previous scenario's clients
    capture = Path("incomplete.pcap")
    port = TLS12 if name.endswith("tls12") else TLS13
    client = [*CLIENTS[name.partition("-")[0]], f"127.0.0.1:{port}", topic]
    tcpdump = ["tcpdump", "-i", "lo", "-B", "262144", "-Z", os.environ.get("USER", "root"), "-w", str(capture)]
    # The capture ends before the clients do, so it has requests in flight at its end, like an operator's.
    with contextlib.ExitStack() as clients, running([*tcpdump, f"host 127.0.0.1 and tcp port {port}"], "tcpdump.log"):
        time.sleep(1.5)
        if "listening on" not in Path("tcpdump.log").read_text():
            sys.exit("tcpdump did not start: " + Path("tcpdump.log").read_text())
        if consumer is not None:
            settings = [f"group.id={topic}", "auto.offset.reset=earliest", *consumer.split()]
            clients.enter_context(running([*client, "consume", *settings], f"{topic}.consumer.log"))
        clients.enter_context(running([*client, *producer.split()], f"{topic}.producer.log"))
        end = time.monotonic() + SECONDS
        while time.monotonic() < end and capture.stat().st_size < MAX_BYTES:
            time.sleep(0.05)
    if not re.search(r"^0 packets dropped by kernel", Path("tcpdump.log").read_text(), re.MULTILINE):
        sys.exit(f"{name}: tcpdump dropped packets")
    shutil.copy("keys.txt", result.with_suffix(".keylog.txt"))
    capture.replace(result)
    print(f"{topic}: {result.stat().st_size / 1e6:.1f} MB", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("out_dir", type=Path)
    parser.add_argument("--only", action="append", choices=SCENARIOS, metavar="NAME", help="may be repeated")
    options = parser.parse_args()
    work = options.out_dir.resolve() / "work"
    work.mkdir(parents=True, exist_ok=True)
    os.chdir(work)
    Path("server.properties").write_text(PROPERTIES)
    subprocess.run(["bash", "-ec", PREPARE, HERE], check=True)
    os.environ.update(NODE_PATH=str(work / "node_modules"), SSL_CERT_FILE="ca.pem")
    agent = f"-javaagent:{work}/extract-tls-secrets-4.0.0.jar={work}/keys.txt"
    with running([*JAVA, agent, "-cp", "lib/*", "kafka.Kafka", "server.properties"], "broker.log"):
        record("java-transactions", "warm-up", work / "warm-up.pcap")  # also creates the internal topics
        for name in options.only or SCENARIOS:
            record(name, name, work.parent / f"{name}.pcap")


if __name__ == "__main__":
    main()
