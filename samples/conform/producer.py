#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A producer for kparse conform, with librdkafka: pip install confluent-kafka"""

import sys
import time
from functools import partial

from confluent_kafka import KafkaException, Producer  # type: ignore[import-not-found, unused-ignore]


def report(number: int, error: object, _message: object = None) -> None:
    print(f"error {number} {error}" if error else f"ok {number}", flush=True)


address, topic, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
producer = Producer({"bootstrap.servers": address, "enable.idempotence": True, "socket.timeout.ms": 4000})
for number in range(count):
    if number == count - 1:
        producer.flush()
    try:
        producer.produce(topic, str(number), on_delivery=partial(report, number))
    except KafkaException as error:
        report(number, error)
    producer.poll(0)
    time.sleep(0.05)
producer.flush()
