# SPDX-License-Identifier: MIT
"""producer.py BUG[,BUG...] ADDRESS TOPIC COUNT: an idempotent producer that sends one record at a time."""

import socket
import struct
import sys
import time

from kit import wire
from kit.encoding import crc32c, sized, string
from kit.wire import array, numbers

BUGS, ADDRESS, TOPIC, COUNT = sys.argv[1].split(","), sys.argv[2], sys.argv[3], int(sys.argv[4])
INVALID_RECORD, DISCONNECTED = 87, -2


def batch_of(values, sequence):
    records = b""
    for delta, value in enumerate(values):
        text = (b"value-%d" if "other-values" in BUGS else b"%d") % value
        record = bytes([0, 0, 2 * delta, 1, 2 * len(text)]) + text + b"\0"
        records += bytes([2 * len(record)]) + record
    now, producer = int(time.time() * 1000), (-1, -1, -1) if "plain" in BUGS else (7, 0, sequence)
    checked = numbers("hiqqqhii", 0, len(values) - 1, now, now, *producer, len(values)) + records
    return numbers("q", 0) + sized(numbers("ibI", -1, 2, crc32c(checked) ^ ("wrong-crc" in BUGS)) + checked)


class Producer:
    connection, correlation, sequence, broken = None, 0, 0, False

    def attempt(self, values):
        """Returns the error code."""
        if not self.connection:
            host, port = ADDRESS.split(":")
            self.connection = socket.create_connection((host, int(port)), None if "no-timeout" in BUGS else 1)
        self.correlation += 1
        partition = numbers("i", 0) + sized(batch_of(values, self.sequence))
        body = string(None) + numbers("hi", 0 if "no-acks" in BUGS else -1, 1000)
        body += array([string(TOPIC) + array([partition])])
        try:
            self.connection.sendall(wire.request(wire.PRODUCE, 7, self.correlation, body))
            if "no-acks" in BUGS:
                return 0
            error, throttle_ms = struct.unpack(">h24xi", self.connection.recv(1000)[-30:])
        except OSError, struct.error:
            self.connection = self.connection.close()
            return DISCONNECTED
        time.sleep(0 if "impatient" in BUGS else throttle_ms / 1000)
        return error

    def send(self, values):
        error = INVALID_RECORD if self.broken else self.attempt(values)
        if error and "reorder" in BUGS and len(pending) > 1:
            return pending.insert(1, values)
        while error not in (0, INVALID_RECORD) and "no-retry" not in BUGS:
            self.sequence += "new-sequence" in BUGS
            error = self.attempt(values)
        self.broken = error == INVALID_RECORD and "give-up" in BUGS
        self.sequence += 0 if error else len(values)
        for value in values:
            print(f"error {value} code {error}" if error and "false-ok" not in BUGS else f"ok {value}", flush=True)
        time.sleep(0.05)


producer = Producer()
pending = [range(COUNT)] if "one-batch" in BUGS else [[value] for value in range(COUNT)]
if "last-first" in BUGS:
    pending.insert(0, pending.pop())
print("A line of a library's log", flush=True)
while pending:
    producer.send(pending.pop(0))
