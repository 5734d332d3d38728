# SPDX-License-Identifier: MIT
"""One capture: its connections from the packets, and its messages from `kparse dump`."""

import json
import subprocess
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from reading.lines import grouped
from reading.tcp import host_of, port_of, read_connections, read_packets

KAFKA_PORTS = {9092, 9093, 9094}


@dataclass(slots=True)
class Message:
    start: float
    end: float
    body: dict
    is_cut: bool


@dataclass(eq=False)
class Exchange:
    api: str
    version: int
    client_id: str
    connection: object
    request: Message
    response: Message | None = None

    @property
    def server(self):
        return self.connection.server

    @property
    def host(self):
        return host_of(self.connection.client)

    @property
    def client(self):
        return self.host, self.client_id

    @property
    def throttle(self):
        return self.response.body.get("throttleTimeMs", 0) / 1000 if self.response else 0

    @cached_property
    def errors(self):
        return set(error_codes(self.response.body)) - {0} if self.response else set()


def error_codes(value):
    for name, item in value.items():
        if name == "errorCode" or name.endswith("ErrorCode"):
            yield item
        elif isinstance(item, list):
            for element in item:
                if isinstance(element, dict):
                    yield from error_codes(element)


def dump(kparse, path):
    def output(option):
        command = [kparse, "dump", "-q", "--format=ndjson", "--threads=1", option, path]
        return subprocess.run(command, capture_output=True, check=True).stdout

    text = output("--records=batches")
    # Records are slow to read. Only they have the timestamps of the old format, and the type of a marker.
    if b'"magic":1' in text or b'"abortedTransactions":[{' in text:
        text = output("--bytes=none")
    return [json.loads(row) for row in text.splitlines()]


def kafka_ports(rows):
    ports = KAFKA_PORTS.copy()
    for row in rows:
        if row["kind"] in ("request", "response") or row.get("what") == "TLS":
            ports.add(port_of(row["server"]))
        if row["kind"] == "response" and row["api"] == "Metadata":
            ports.update(broker["port"] for broker in (row.get("body") or {}).get("brokers", ()))
    return ports


class Capture:
    def __init__(self, kparse, path, topic_names):
        self.topic_names = topic_names
        packets = list(read_packets(path))
        self.origin_ns = packets[0][1].time_ns
        self.times = [(packet.time_ns - self.origin_ns) / 1e9 for _, packet, _ in packets]
        self.end = max(self.times)
        self.comments = [(time, p[2].decode()) for time, p in zip(self.times, packets, strict=True) if p[2]]
        rows = dump(kparse, path)
        self.connections = read_connections(packets, self.times, kafka_ports(rows))
        self.exchanges = list(self.pair(row for row in rows if row["kind"] in ("request", "response")))
        self.by_api = grouped(self.exchanges, lambda x: x.api)

    def pair(self, rows):
        connections, waiting = grouped(self.connections, lambda c: (c.client, c.server)), {}
        for row in rows:
            first, last = sorted(self.times[row[name] - 1] for name in ("packet", "lastPacket"))
            message = Message(first, last, row.get("body") or {}, row.get("error", {}).get("code") == "cut")
            key = row["conversation"], row.get("correlationId")
            if row["kind"] == "response" and key in waiting:
                waiting.pop(key).response = message
                continue
            connection = [c for c in connections[row["client"], row["server"]] if c.segments[0].time <= first][-1]
            if row["kind"] == "response":
                connection.orphans.append(message)
            else:
                waiting[key] = Exchange(row["api"], row["version"], row.get("clientId"), connection, message)
                connection.exchanges.append(waiting[key])
                yield waiting[key]

    def requests(self, *apis):
        return sorted((x for api in apis for x in self.by_api.get(api, ())), key=lambda x: x.request.end)

    def answered(self, *apis):
        """The exchanges of these APIs, or of all, in the order of their responses, without injected faults."""
        exchanges = self.requests(*apis) if apis else self.exchanges
        injected = {time for time, text in self.comments if "kparse fault:" in text}
        return sorted(
            (x for x in exchanges if x.response and x.response.end not in injected), key=lambda x: x.response.end
        )

    def end_of(self, connection):
        return connection.close.time if connection.close else self.end

    def seconds(self, text):
        return datetime.fromisoformat(text).timestamp() - self.origin_ns / 1e9

    def age(self, time, timestamp_ms):
        return self.origin_ns / 1e9 + time - timestamp_ms / 1000

    def partitions(self, topics):
        """((topic, index), fields) for each partition in a message's list of topics."""
        for t in topics or ():
            name = t.get("name") or t.get("topic") or t.get("topicName")
            name = name or self.topic_names.get(t.get("topicId"), t.get("topicId"))
            for p in t.get("partitions") or t.get("partitionData") or t.get("partitionResponses") or ():
                index = p if isinstance(p, int) else p.get("partitionIndex", p.get("partition", p.get("index")))
                yield (name, index), p
