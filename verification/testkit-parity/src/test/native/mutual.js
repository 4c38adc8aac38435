// Sends an order with a client certificate. Arguments: bootstrap servers, CA file, certificate file, key file.
const fs = require('fs')
const { Kafka, logLevel } = require('kafkajs')

const [servers, ...files] = process.argv.slice(2)
const [ca, cert, key] = files.map((file) => fs.readFileSync(file, 'utf-8'))

async function main() {
  const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING, ssl: { ca: [ca], cert, key } })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'kafkajs' }] })
  await producer.disconnect()
}

main().catch((problem) => {
  console.error(problem)
  process.exit(1)
})
