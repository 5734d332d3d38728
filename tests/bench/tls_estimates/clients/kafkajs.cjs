// SPDX-License-Identifier: MIT
// A KafkaJS producer with eight concurrent senders. record.py describes the arguments.
const { Kafka } = require('kafkajs')
const [server, topic, load] = process.argv.slice(2)
const [burst, pause, smallest, largest] = load.split(',').map(Number)
const producer = new Kafka({ brokers: [server], ssl: { ca: require('fs').readFileSync('ca.pem') } }).producer()
const record = () => ({ key: `${Math.random()}`, value: Buffer.alloc(smallest * (largest / smallest) ** Math.random()) })

async function send() {
  for (;;) {
    await producer.send({ topic, messages: Array.from({ length: burst }, record) })
    await new Promise(resolve => setTimeout(resolve, pause))
  }
}
producer.connect().then(() => Promise.all(Array.from({ length: 8 }, send)))
