#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""record_containers.py JARS FOLDER: records real clients of a broker that advertises wrong addresses.

It needs root, Java, kcat and tcpdump. JARS is the folder that tests/conformance/interop/broker_jars.sh prints.
The broker and each client get a network namespace of their own, and the captures are taken in the clients'.
"""

import contextlib
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

BROKER = "10.99.0.1"
# Each listener's port, and what it advertises.
LISTENERS = {
    "right": (9092, "kafka.test:9092"),
    "localhost": (9094, "localhost:9094"),
    "name": (9095, "3f1c9a7e52b1:9095"),
    "internal": (9096, "172.31.9.2:9096"),
    "port": (9097, "kafka.test:29097"),
}
SECONDS = 30
JAVA_CLIENT = """
import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
public class Client {
  public static void main(String[] args) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "client.id", "java-producer");
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    for (;; Thread.sleep(2000)) producer.send(new ProducerRecord<>("orders", "x"));
  }
}
"""


def shell(command):
    subprocess.run(command, shell=True, check=True)


def add_namespace(stack, name):
    shell(f"ip netns add {name} && ip -n {name} link set lo up")
    stack.callback(shell, f"ip netns pids {name} | xargs -r kill -9; ip netns del {name}")
    settings = Path("/etc/netns", name)
    settings.mkdir(parents=True)
    stack.callback(shutil.rmtree, settings)
    (settings / "hosts").write_text(f"127.0.0.1 localhost\n{BROKER} kafka.test\n")
    (settings / "resolv.conf").write_text("nameserver 127.0.0.1\n")


def start(namespace, command):
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    return subprocess.Popen(["ip", "netns", "exec", namespace, "sh", "-c", command], **quiet)


def start_broker(stack, java, work):
    add_namespace(stack, "kp-broker")
    shell(f"ip -n kp-broker link add name hub up type bridge && ip -n kp-broker addr add {BROKER}/24 dev hub")
    settings = {
        "process.roles": "broker,controller",
        "node.id": 1,
        "controller.quorum.voters": "1@127.0.0.1:9093",
        "controller.listener.names": "CONTROLLER",
        "inter.broker.listener.name": "RIGHT",
        "listeners": "CONTROLLER://127.0.0.1:9093," + ",".join(f"{n}://:{p}" for n, (p, _) in LISTENERS.items()),
        "advertised.listeners": ",".join(f"{n}://{address}" for n, (_, address) in LISTENERS.items()),
        "listener.security.protocol.map": ",".join(f"{n}:PLAINTEXT" for n in ["CONTROLLER", *LISTENERS]),
        "log.dirs": work / "data",
        "offsets.topic.num.partitions": 1,
        "offsets.topic.replication.factor": 1,
    }
    file = work / "server.properties"
    file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
    shell(f"{java} kafka.tools.StorageTool format --config {file} --cluster-id AAAAAAAAAAAAAAAAAAAAAg")
    start("kp-broker", f"{java} kafka.Kafka {file}")
    first_use = f"until echo x | kcat -b {BROKER} -P -t orders; do sleep 1; done; kcat -b {BROKER} -G first -e orders"
    start("kp-broker", first_use).wait(120)


def main():
    jars, folder = sys.argv[1:]
    with contextlib.ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        java = f"java -Xmx400m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '{jars}/*:{work}'"
        (work / "Client.java").write_text(JAVA_CLIENT)
        shell(f"javac -proc:none -cp '{jars}/*' {work}/Client.java")
        start_broker(stack, java, work)
        clients = {
            "java-producer": java + " Client {}",
            "kcat-producer": "echo x | kcat -b {} -P -t orders",
            "kcat-group": "kcat -b {} -G billing orders",
            "kcat-reader": "kcat -b {} -C -t orders",
            "kcat-listing": "while kcat -b {} -L -t orders; do sleep 2; done",
        }
        captures = []
        for number, (listener, client) in enumerate(((a, b) for a in LISTENERS for b in clients), 10):
            name = f"kp-{number}"
            add_namespace(stack, name)
            shell(f"ip -n kp-broker link add {name} up master hub type veth peer name eth0 netns {name}")
            shell(f"ip -n {name} addr add 10.99.0.{number}/24 dev eth0 && ip -n {name} link set eth0 up")
            shell(f"ip -n {name} route add default via {BROKER}")  # The broker's host forwards nothing.
            output = Path(folder, f"{listener}.{client}.pcap.zst")
            captures.append(start(name, f"timeout {SECONDS} tcpdump -U -i any -w - tcp | zstd -19 > {output}"))
            time.sleep(1)
            start(name, clients[client].format(f"{BROKER}:{LISTENERS[listener][0]}"))
        for capture in captures:
            capture.wait()


main()
