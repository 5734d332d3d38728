// SPDX-License-Identifier: MIT
// A producer for kparse conform, with KafkaJS: npm install kafkajs
const { setTimeout: sleep } = require('timers/promises');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

async function main(address, topic, count) {
  const kafka = new Kafka({ brokers: [address], requestTimeout: 4000, enforceRequestTimeout: true, logLevel: logLevel.ERROR });
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: Partitioners.DefaultPartitioner,
  });
  await producer.connect();
  const results = [];
  for (let number = 0; number < count; ++number) {
    if (number === count - 1) await Promise.all(results);
    const sent = producer.send({ topic, acks: -1, messages: [{ value: String(number) }] });
    results.push(sent.then(() => `ok ${number}`, (error) => `error ${number} ${error.message}`).then(console.log));
    await sleep(50);
  }
  await Promise.all(results);
  await producer.disconnect();
}

main(process.argv[2], process.argv[3], Number(process.argv[4]));
