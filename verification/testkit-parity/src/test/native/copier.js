// KafkaJS at work: numbers are copied exactly once, by a member of a group, and read by another group after the coordinator died.
// Within a transaction KafkaJS does not get over a change of its coordinator, so nobody dies then.
//
// Each send goes to one partition: where several brokers are written to and one refuses, KafkaJS writes again, under new sequence
// numbers, what another is about to acknowledge.
//
// Speaks with the test over standard input and output, one line at a time; ends with status 0 where all held.

const assert = require('node:assert')
const { once } = require('node:events')
const { Kafka, logLevel } = require('kafkajs')

const WAIT_MILLIS = 60_000
const COUNT = 100

const kafka = new Kafka({
  brokers: process.argv[2].split(','),
  logLevel: logLevel.NOTHING,
  retry: { initialRetryTime: 50, maxRetryTime: 500, retries: 100 },
})

const range = (from, to) => Array.from({ length: to - from }, (_, index) => String(from + index))

// Hands each batch to the callback, as a member of the group.
async function join(groupId, topic, eachBatch) {
  const consumer = kafka.consumer({ groupId, readUncommitted: false, maxWaitTimeInMs: 100 })
  await consumer.connect()
  await consumer.subscribe({ topics: [topic], fromBeginning: true })
  await consumer.run({ autoCommit: false, eachBatch })
  return consumer
}

async function until(what, condition) {
  const deadline = Date.now() + WAIT_MILLIS
  while (!condition()) {
    assert(Date.now() < deadline, `waited in vain until ${what()}`)
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
}

async function main() {
  const source = kafka.producer({ idempotent: true })
  await source.connect()
  for (const partition of [0, 1]) {
    const half = range(0, COUNT).filter((number) => number % 2 === partition)
    await source.send({ topic: 'numbers', messages: half.map((value) => ({ value, partition })) })
  }
  await source.disconnect()

  const producer = kafka.producer({ transactionalId: 'copier', idempotent: true, maxInFlightRequests: 1 })
  await producer.connect()
  let copied = 0
  const copy = async ({ batch, resolveOffset }) => {
    const next = String(BigInt(batch.lastOffset()) + 1n)
    const topics = [{ topic: batch.topic, partitions: [{ partition: batch.partition, offset: next }] }]
    const messages = batch.messages.map(({ value }) => ({ value, partition: batch.partition }))
    for (const end of ['abort', 'commit']) {
      const transaction = await producer.transaction()
      try {
        await transaction.send({ topic: 'copies', messages })
        await transaction.sendOffsets({ consumerGroupId: 'copiers', topics })
      } catch (failure) {
        await transaction.abort()
        throw failure // KafkaJS hands the batch over again
      }
      await transaction[end]()
    }
    resolveOffset(batch.lastOffset())
    copied += batch.messages.length
  }

  const copier = await join('copiers', 'numbers', copy)
  await until(() => `${COUNT} are copied, not ${copied}`, () => copied === COUNT)
  await copier.disconnect()
  await producer.disconnect()

  console.log('kill the coordinator')
  await once(process.stdin, 'data')

  // By offset: after a change of the group a reader begins again where it has committed.
  const read = new Map()
  const reader = await join('readers', 'copies', async ({ batch }) => {
    batch.messages.forEach(({ offset, value }) => read.set(`${batch.partition}@${offset}`, String(value)))
  })
  await until(() => `all copies are read, not only ${[...read]}`, () => read.size >= COUNT)
  await reader.disconnect()
  const values = [...read.values()].sort((a, b) => a - b)
  assert.deepStrictEqual(values, range(0, COUNT), `copies: ${[...read].join(' ')}`)
  console.log('done')
  process.exit(0)
}

main().catch((failure) => {
  console.log(failure)
  process.exit(1)
})
