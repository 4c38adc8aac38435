// Sends an order and reads it, over TLS and as a user. Arguments: bootstrap servers, CA file, mechanism, user, password or token.
const fs = require('fs')
const { Kafka, logLevel } = require('kafkajs')

const [servers, ca, mechanism, username, secret] = process.argv.slice(2)

async function main() {
  const kafka = new Kafka({
    brokers: servers.split(','),
    logLevel: logLevel.NOTHING,
    ssl: { ca: [fs.readFileSync(ca, 'utf-8')] },
    sasl:
      mechanism === 'OAUTHBEARER'
        ? { mechanism: 'oauthbearer', oauthBearerProvider: async () => ({ value: secret }) }
        : { mechanism: mechanism.toLowerCase(), username, password: secret },
  })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'order 1' }] })
  await producer.disconnect()
  const consumer = kafka.consumer({ groupId: 'billing' })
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
