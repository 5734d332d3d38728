# SPDX-License-Identifier: MIT
"""The aiokafka client for measure.py."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def main(broker: str, topic: str, value: str) -> None:
    # Old releases require the loop argument.
    common = {"bootstrap_servers": broker, "loop": asyncio.get_event_loop()}
    producer = AIOKafkaProducer(**common)
    await producer.start()
    await producer.send_and_wait(topic, value.encode())
    await producer.stop()

    consumer = AIOKafkaConsumer(topic, group_id=topic, auto_offset_reset="earliest", **common)
    await consumer.start()
    record = await consumer.getone()
    await consumer.commit()
    await consumer.stop()
    print("consumed", record.value.decode())


asyncio.new_event_loop().run_until_complete(main(*sys.argv[1:]))
