# SPDX-License-Identifier: MIT
"""The kafka-python client for measure.py."""

import sys

from kafka import KafkaConsumer, KafkaProducer

broker, topic, value = sys.argv[1:]
producer = KafkaProducer(bootstrap_servers=broker)
producer.send(topic, value.encode()).get()
producer.close()

consumer = KafkaConsumer(topic, bootstrap_servers=broker, group_id=topic, auto_offset_reset="earliest")
record = next(consumer)
consumer.commit()
consumer.close()
print("consumed", record.value.decode())
