# SPDX-License-Identifier: MIT
"""The librdkafka client. clients.py describes its arguments and commands."""

import os
import sys

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer


class Client:
    def __init__(self, topic, idempotence, *login):
        self.topic, self.idempotence = topic, idempotence
        self.producer = self.transactional = self.consumer = None
        self.common = {
            "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
            "client.id": topic,
            "enable.metrics.push": False,
        }
        if login:
            self.common["security.protocol"] = "SASL_PLAINTEXT"
            self.common.update(zip(("sasl.mechanism", "sasl.username", "sasl.password"), login, strict=True))

    def send(self, producer, values):
        errors = []
        for value in values:
            producer.produce(self.topic, value, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        for error in filter(None, errors):
            raise KafkaException(error)

    def produce(self, *values):
        if self.producer is None:
            self.producer = Producer({**self.common, "enable.idempotence": self.idempotence})
        self.send(self.producer, values)

    def begin(self, values):
        if self.transactional is None:
            self.transactional = Producer({**self.common, "transactional.id": self.topic})
            self.transactional.init_transactions()
        self.transactional.begin_transaction()
        self.send(self.transactional, values)
        return self.transactional

    def commit(self, *values):
        self.begin(values).commit_transaction()

    def abort(self, *values):
        self.begin(values).abort_transaction()

    def consume(self, count):
        if self.consumer is None:
            settings = {"group.id": self.topic, "auto.offset.reset": "earliest", "enable.auto.commit": False}
            self.consumer = Consumer({**self.common, **settings, "isolation.level": "read_committed"})
            self.consumer.subscribe([self.topic])
        values = []
        while len(values) < int(count):
            message = self.consumer.poll()
            if message.error():
                raise KafkaException(message.error())
            values.append(message.value().decode())
        self.commit_offsets()
        return values

    def commit_offsets(self):
        """Unlike the other clients, librdkafka leaves this retry to the application."""
        while True:
            try:
                for partition in self.consumer.commit(asynchronous=False):
                    if partition.error:
                        raise KafkaException(partition.error)
                return
            except KafkaException as failure:
                if failure.args[0].code() != KafkaError.COORDINATOR_LOAD_IN_PROGRESS:
                    raise


def main():
    client = Client(*sys.argv[1:])
    for line in sys.stdin:
        command, *words = line.split()
        try:
            print("ok", *getattr(client, command)(*words) or [], flush=True)
        except KafkaException as failure:
            print(failure, file=sys.stderr)
            print("error", failure.args[0].code(), flush=True)
    if client.consumer is not None:
        client.consumer.close()


main()
