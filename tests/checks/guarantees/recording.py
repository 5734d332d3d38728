# SPDX-License-Identifier: MIT
"""A real capture as a list of exchanges, and copies of it in which one response has another body."""

import gzip
import json
import shutil
import struct
import subprocess
from base64 import b64decode, b64encode
from dataclasses import dataclass, replace

from kit.encoding import crc32c, sized, varint
from kit.packets import read_pcap, segment_of, write_pcap
from kit.rewrite import Capture

BATCH_HEADER = 61


@dataclass(eq=False)
class Exchange:
    api: str
    request: dict
    response: dict
    sent: int  # The request's first packet.
    packet: int  # The response's first packet.
    line: dict  # The response as `dump` describes it.

    def before(self, other):
        """A broker handles the requests of a connection one after the other."""
        if self.line["conversation"] == other.line["conversation"]:
            return self.sent < other.sent
        return self.packet < other.sent


def read(run, path):
    """None if the tool that converts it to pcap is not installed, or refuses it because it has TLS secrets."""
    plain = run.folder / "plain.pcap"
    tools = {".zst": ["zstd", "-qdf", path, "-o", plain], ".pcapng": ["editcap", "-F", "nsecpcap", path, plain]}
    if command := tools.get(path.suffix):
        if not shutil.which(command[0]) or subprocess.run(command, check=False, capture_output=True).returncode:
            return None
    parsed = read_pcap(plain if command else path)
    return parsed and Capture(*parsed, frozenset())


def objects(value):
    if isinstance(value, dict):
        yield value
    if isinstance(value, dict | list):
        for child in value.values() if isinstance(value, dict) else value:
            yield from objects(child)


def encode_record(record, batch):
    def field(text):
        return varint(-1) if text is None else varint(len(b64decode(text))) + b64decode(text)

    data = b"\0" + varint(record["timestamp"] - batch["baseTimestamp"]) + varint(record["offset"] - batch["baseOffset"])
    data += field(record["key"]) + field(record["value"]) + varint(len(record["headers"]))
    data += b"".join(field(b64encode(key.encode())) + field(value) for key, value in record["headers"])
    return varint(len(data)) + data


def encode_batch(batch, frame):
    """Takes all that it can from the original batch in the frame, which it finds by its CRC."""
    at = frame.index(struct.pack(">bI", 2, batch["crc"])) - 16
    original = frame[at : at + 12 + batch["batchLength"]]
    payload = original[BATCH_HEADER:]
    if batch.get("edited"):
        payload = b"".join(encode_record(record, batch) for record in batch["records"])
        payload = gzip.compress(payload, mtime=0) if batch["codec"] == "gzip" else payload
    fields = "lastOffsetDelta baseTimestamp maxTimestamp producerId producerEpoch baseSequence count".split()
    checked = original[21:23] + struct.pack(">iqqqhii", *(batch[name] for name in fields)) + payload
    head = struct.pack(">ibI", batch["partitionLeaderEpoch"], 2, crc32c(checked))
    return struct.pack(">q", batch["baseOffset"]) + sized(head + checked)


def for_encoder(value, frame):
    if isinstance(value, list):
        return [for_encoder(item, frame) for item in value]
    if not isinstance(value, dict):
        return value
    if "sizeInBytes" in value:
        return b64encode(b"".join(encode_batch(batch, frame) for batch in value.get("batches", []))).decode()
    return {name: for_encoder(item, frame) for name, item in value.items() if "." not in name}


class Recording:
    def __init__(self, run, path, capture):
        self.kparse, self.path = run.kparse, path
        self.link, self.packets = capture.link, capture.packets
        self.segments = [segment_of(self.link, packet) for packet in self.packets]
        self.exchanges, self.names, requests = [], {}, {}
        dump = run.run("dump", "--format", "ndjson", "--bytes", "base64", path).stdout
        for line in map(json.loads, dump.rstrip().split("\n")):
            key = line.get("conversation"), line.get("correlationId")
            if line["kind"] == "request":
                requests[key] = line
            elif line["kind"] == "response" and "body" in line:
                asked = requests[key]
                self.exchanges.append(
                    Exchange(line["api"], asked["body"], line["body"], asked["packet"], line["packet"], line)
                )
        for e in self.of("Metadata", "CreateTopics"):
            self.names |= {topic.get("topicId"): topic["name"] for topic in e.response["topics"]}

    def of(self, *apis):
        return [e for e in self.exchanges if e.api in apis]

    def partitions(self, topics):
        """Maps (topic, partition) to its entry in any API's list of topics."""
        found = {}
        for topic in topics or []:
            name = topic.get("name") or topic.get("topic") or self.names.get(topic["topicId"], topic["topicId"])
            for entry in next(value for key, value in topic.items() if key.startswith("partition")):
                index = (
                    entry
                    if isinstance(entry, int)
                    else entry.get("partitionIndex", entry.get("partition", entry.get("index")))
                )
                found[name, index] = entry
        return found

    def encode(self, exchange, frame, *bodies):
        head = {"message": exchange.api + "Response", "version": exchange.line["version"]}
        lines = "".join(json.dumps(head | {"json": for_encoder(body, frame)}) + "\n" for body in bodies)
        done = subprocess.run(
            [self.kparse, "encode", "--batch"], input=lines, capture_output=True, text=True, check=True
        )
        return [bytes.fromhex(json.loads(line)["hex"]) for line in done.stdout.splitlines()]

    def write(self, exchange, body, path):
        """Packets keep their numbers. False if the original response cannot be rebuilt byte for byte."""
        first = self.segments[exchange.packet - 1]
        ends = [s and (s.source, s.target) for s in self.segments]
        flow = first.source, first.target
        own = [
            n
            for n in range(exchange.packet - 1, exchange.line["lastPacket"])
            if ends[n] == flow and self.segments[n].wire
        ]
        frame = b"".join(self.packets[n].data[self.segments[n].payload : self.segments[n].end] for n in own)
        if frame != sized(frame[4:]) or any(part.get("magic", 2) != 2 for part in objects(exchange.response)):
            return False
        old, new = self.encode(exchange, frame, exchange.response, body)
        if not frame.endswith(old):
            return False
        planted = sized(frame[4 : -len(old)] + new)

        def position(original):
            return min(original, len(planted)) if original < len(frame) else original + len(planted) - len(frame)

        packets = list(self.packets)
        for n in range(own[0], len(packets)):
            if ends[n] not in (flow, flow[::-1]):
                continue
            s, data = self.segments[n], bytearray(packets[n].data)
            field, number = (4, s.seq) if ends[n] == flow else (8, s.ack)
            at = (number - first.seq + 2**31) % 2**32 - 2**31
            struct.pack_into(">I", data, s.tcp + field, (first.seq + position(at)) % 2**32)
            if ends[n] == flow and s.wire and 0 <= at < len(frame):
                data[s.payload :] = planted[position(at) : position(at + s.wire)]
                struct.pack_into(">H", data, s.start + 2, len(data) - s.start)
            packets[n] = replace(packets[n], data=bytes(data), wire=len(data))
        write_pcap(path, self.link, packets)
        return True
