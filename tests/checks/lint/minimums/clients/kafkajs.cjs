// SPDX-License-Identifier: MIT
// The KafkaJS client for measure.py.
const { Kafka } = require('kafkajs')

async function main(broker, topic, value) {
  const kafka = new Kafka({ brokers: [broker] })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic, messages: [{ value }] })
  await producer.disconnect()

  const consumer = kafka.consumer({ groupId: topic })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  const record = await new Promise((resolve) => consumer.run({ eachMessage: async ({ message }) => resolve(message) }))
  // KafkaJS commits after the handler returns.
  await new Promise((resolve) => setTimeout(resolve, 1000))
  await consumer.disconnect()
  console.log(`consumed ${record.value}`)
  process.exit(0)
}

main(...process.argv.slice(2))
