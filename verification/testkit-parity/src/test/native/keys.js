// ioredis at work on a cluster: commands in many slots, a transaction, messages, and a queue. Then a master dies and comes back, and a split replaces its successor.
//
// Speaks with the test over standard input and output, one line at a time; ends with status 0 if everything works.

const assert = require('node:assert')
const { once } = require('node:events')
const readline = require('node:readline')
const { Cluster } = require('ioredis')

const WAIT_MILLIS = 30_000
const KEYS = Array.from({ length: 100 }, (_, index) => `cart:${index + 1}`)

const nodes = process.argv[2].split(',').map((address) => {
  const [host, port] = address.split(':')
  return { host, port: Number(port) }
})
const input = readline.createInterface({ input: process.stdin })

async function say(line) {
  const answer = once(input, 'line')
  console.log(line)
  return (await answer)[0]
}

// Repeats an operation while the cluster has no master for its slot, as an application must.
async function untilDone(operation) {
  const deadline = Date.now() + WAIT_MILLIS
  for (;;) {
    try {
      return await operation()
    } catch (error) {
      if (Date.now() > deadline) throw error
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
  }
}

async function basics(client) {
  await Promise.all(KEYS.map((key) => client.set(key, key.toUpperCase())))
  assert.deepStrictEqual(
    await Promise.all(KEYS.map((key) => client.get(key))),
    KEYS.map((key) => key.toUpperCase()),
  )
  assert.deepStrictEqual(await client.multi().incr('{visits}:1').incrby('{visits}:1', 4).exec(), [
    [null, 1],
    [null, 5],
  ])
  await assert.rejects(client.incr(KEYS[0]), /not an integer/)
  await client.lpush('{orders}:new', 'first', 'second')
  assert.strictEqual(await client.lmove('{orders}:new', '{orders}:started', 'RIGHT', 'LEFT'), 'first')

  const listener = new Cluster(nodes)
  const message = once(listener, 'message')
  await listener.subscribe('news')
  await client.publish('news', 'open')
  assert.deepStrictEqual(await message, ['news', 'open'])
  listener.disconnect()
}

async function main() {
  const client = new Cluster(nodes, { slotsRefreshTimeout: 2_000 })
  client.on('error', () => {}) // it connects again
  await basics(client)
  assert.strictEqual(await say('kill the master of cart:1'), 'killed')
  for (const key of KEYS) {
    assert.strictEqual(await untilDone(() => client.get(key)), key.toUpperCase())
    await untilDone(() => client.set(key, 'paid'))
  }
  assert.strictEqual(await say('start it again'), 'started')
  for (const key of KEYS) {
    assert.strictEqual(await untilDone(() => client.get(key)), 'paid')
  }
  assert.strictEqual(await say('cut off the master of cart:1 for a while'), 'healed')
  for (const key of KEYS) {
    assert.strictEqual(await untilDone(() => client.getset(key, 'sent')), 'paid')
  }
  client.disconnect()
  console.log('done')
  process.exit(0)
}

main().catch((error) => {
  console.log(error)
  process.exit(1)
})
