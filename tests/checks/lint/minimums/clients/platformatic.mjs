// SPDX-License-Identifier: MIT
// The @platformatic/kafka client for measure.py.
import { Consumer, Producer } from '@platformatic/kafka'

const [broker, topic, value] = process.argv.slice(2)
const common = { clientId: 'platformatic', bootstrapBrokers: [broker] }
const producer = new Producer(common)
await producer.send({ messages: [{ topic, value: Buffer.from(value) }] })
await producer.close()

const consumer = new Consumer({ ...common, groupId: topic })
const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest', autocommit: false })
const record = await new Promise((resolve) => stream.once('data', resolve))
await record.commit()
await stream.close()
await consumer.close()
console.log(`consumed ${record.value}`)
process.exit(0)
