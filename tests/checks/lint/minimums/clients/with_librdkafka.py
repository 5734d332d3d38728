# SPDX-License-Identifier: MIT
"""The confluent-kafka client for measure.py. Its wheels contain librdkafka."""

import sys

from confluent_kafka import Consumer, Producer, libversion

broker, topic, value = sys.argv[1:]
print("librdkafka", libversion()[0], flush=True)
producer = Producer({"bootstrap.servers": broker})
producer.produce(topic, value.encode())
producer.flush()

consumer = Consumer({"bootstrap.servers": broker, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
record = consumer.poll()
if record.error():
    sys.exit(str(record.error()))
consumer.commit(record, asynchronous=False)
consumer.close()
print("consumed", record.value().decode())
