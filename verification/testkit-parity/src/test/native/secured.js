// Sends an order and reads it. Arguments: bootstrap servers, protocol, CA file, mechanism, user, password or token.
const fs = require('fs')
const { Kafka, logLevel } = require('kafkajs')

const [servers, protocol, ca, mechanism, username, secret] = process.argv.slice(2)

const login =
  mechanism === 'OAUTHBEARER'
    ? { mechanism: 'oauthbearer', oauthBearerProvider: async () => ({ value: secret }) }
    : { mechanism: mechanism.toLowerCase(), username, password: secret }

async function main() {
  const kafka = new Kafka({
    brokers: servers.split(','),
    logLevel: logLevel.NOTHING,
    ssl: protocol.endsWith('SSL') && { ca: [fs.readFileSync(ca, 'utf-8')] },
    sasl: protocol.startsWith('SASL') ? login : undefined,
  })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'order 1' }] })
  await producer.disconnect()
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 })
  await consumer.connect()
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  const order = await new Promise((resolve) => {
    consumer.run({ eachMessage: async ({ message }) => resolve(message.value.toString()) })
  })
  await consumer.disconnect()
  if (order !== 'order 1') throw new Error(order)
}

main().catch((problem) => {
  console.error(problem)
  process.exit(1)
})
