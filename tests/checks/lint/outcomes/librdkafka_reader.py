# SPDX-License-Identifier: MIT
"""librdkafka_reader.py ADDRESS TOPIC PARTITION: prints what a consumer gets, as RealReaders.java does.

It is a process of its own, because some batches make librdkafka abort, or loop until the limit on processor time.
"""

import json
import resource
import sys

import confluent_kafka

resource.setrlimit(resource.RLIMIT_CPU, (2, 3))
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
address, topic, partition = sys.argv[1:]
fetches = [0]


def count_fetches(statistics):
    """A consumer can be stuck without any error, so only its repeated requests show that."""
    fetches.append(sum(broker["req"].get("Fetch", 0) for broker in json.loads(statistics)["brokers"].values()))


settings = {"bootstrap.servers": address, "group.id": "unused", "enable.auto.commit": False, "log_level": 0}
settings |= {"fetch.wait.max.ms": 10, "fetch.error.backoff.ms": 10}
consumer = confluent_kafka.Consumer(settings | {"statistics.interval.ms": 50, "stats_cb": count_fetches})
consumer.assign([confluent_kafka.TopicPartition(topic, int(partition), 0)])
key = None
while key != "after" and fetches[-1] < 8:
    message = consumer.poll(0.05)
    if message is not None and not message.error():
        key = "null" if message.key() is None else message.key().decode(errors="replace")
        print(f"{key}:{len(message.headers() or [])}", flush=True)
consumer.close()
