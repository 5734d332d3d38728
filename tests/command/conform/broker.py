# SPDX-License-Identifier: MIT
"""A broker for one partition of each topic, in old versions of each API. It drops repeated sequence numbers."""

import socketserver
import struct
import threading

from kit import wire
from kit.encoding import sized, string
from kit.proxy_harness import receive_frame
from kit.wire import array, numbers

CREATE_TOPICS, DELETE_TOPICS = 19, 20
VERSIONS = [
    (wire.API_VERSIONS, 0, 0),
    (wire.PRODUCE, 7, 7),
    (wire.FETCH, 4, 4),
    (wire.METADATA, 4, 4),
    (CREATE_TOPICS, 2, 2),
    (DELETE_TOPICS, 1, 1),
]
UNKNOWN_TOPIC, OUT_OF_ORDER_SEQUENCE = 3, 45


def name_at(body, at):
    """Returns a string and the position after it."""
    end = at + 2 + struct.unpack_from(">h", body, at)[0]
    return body[at + 2 : end].decode(), end


class Broker(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Connection)
        self.topics, self.sequences, self.created = {"other": []}, {}, []
        self.refusals = {}  # An error code by API key.
        self.advertised = self.server_address
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def handle_error(self, *_):
        pass

    def respond(self, key, body):
        refusal = self.refusals.get(key, 0)
        if key == wire.API_VERSIONS:
            return numbers("h", 0) + array([numbers("hhh", *entry) for entry in VERSIONS])
        if key == wire.METADATA:
            names = [name_at(body, 4)[0]] if body[:4] != bytes(4) else []
            node = numbers("i", 1) + string(self.advertised[0]) + numbers("i", self.advertised[1]) + string(None)
            topics = [numbers("h", 0) + string(n) + b"\0" + array([numbers("hiiii", 0, 0, 1, 0, 0)]) for n in names]
            return numbers("i", 0) + array([node]) + string("test") + numbers("i", 1) + array(topics)
        if key in (CREATE_TOPICS, DELETE_TOPICS):
            name = name_at(body, 4)[0]
            if not refusal and key == CREATE_TOPICS:
                self.topics[name] = []
                self.created.append(name)
            elif not refusal:
                del self.topics[name]
            return numbers("i", 0) + array(
                [string(name) + numbers("h", refusal) + string(None) * (key == CREATE_TOPICS)]
            )
        if key == wire.FETCH:
            name, at = name_at(body, 21)
            log = self.topics[name]
            end = sum(struct.unpack_from(">i", batch, 57)[0] for batch in log)
            # Two batches at a time, as if the response were full.
            wanted = [batch for batch in log if batch[:8] >= body[at + 8 : at + 16]][:2]
            partition = numbers("ihqqi", 0, refusal, end, end, -1) + sized(b"".join(wanted))
            return numbers("i", 0) + array([string(name) + array([partition])])
        name, at = name_at(body, 12)
        result = numbers("ihqqq", 0, *self.append(name, body[at + 12 :]), -1, 0)
        return None if body[2:4] == b"\0\0" else array([string(name) + array([result])]) + numbers("i", 0)

    def append(self, topic, batch):
        """Returns the error code and the offset."""
        log = self.topics[topic]
        offset = sum(struct.unpack_from(">i", stored, 57)[0] for stored in log)
        producer, _, sequence, count = struct.unpack_from(">qhii", batch, 43)
        if producer >= 0:
            expected = self.sequences.get(topic, 0)
            if sequence != expected:
                return (0, sequence) if sequence < expected else (OUT_OF_ORDER_SEQUENCE, -1)
            self.sequences[topic] = expected + count
        log.append(numbers("q", offset) + batch[8:])
        return 0, offset


class Connection(socketserver.BaseRequestHandler):
    def handle(self):
        while frame := receive_frame(self.request):
            key, _, correlation = struct.unpack_from(">hhi", frame, 4)
            body = self.server.respond(key, frame[name_at(frame, 12)[1] :])
            if body is not None:
                self.request.sendall(wire.response(correlation, body))
