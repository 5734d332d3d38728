# SPDX-License-Identifier: MIT
"""The librdkafka client. record.py describes the arguments."""

import random
import sys
import time

from confluent_kafka import Consumer, Producer

server, topic, load, *options = sys.argv[1:]
settings = {"bootstrap.servers": server, "security.protocol": "SSL", "ssl.ca.location": "ca.pem"}
settings.update(dict(option.split("=") for option in options))
if load == "consume":
    consumer = Consumer(settings)
    consumer.subscribe([topic])
    while True:
        consumer.consume(500, 0.1)

burst, pause, smallest, largest = map(int, load.split(","))
text = random.randbytes(largest + 50_000).hex().encode()
producer = Producer(settings)
while True:
    for _ in range(burst):
        size = int(smallest * (largest / smallest) ** random.random())
        start = random.randrange(len(text) - size)
        while len(producer) > 20_000:
            producer.poll(0.01)
        producer.produce(topic, text[start : start + size], str(start))
    producer.poll(0)
    time.sleep(pause / 1000)
