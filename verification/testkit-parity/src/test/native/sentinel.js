// ioredis with sentinels, TLS and a user. Adds each line of its input to a set, and answers with the size of the set.

const { readFileSync } = require('node:fs')
const readline = require('node:readline')
const Redis = require('ioredis')

async function main(certificate, ...ports) {
  const ca = readFileSync(certificate)
  const client = new Redis({
    name: 'mymaster',
    sentinels: ports.map((port) => ({ host: '127.0.0.1', port: Number(port) })),
    username: 'shop',
    password: 'secret',
    tls: { ca },
    sentinelTLS: { ca },
    enableTLSForSentinelMode: true,
    maxRetriesPerRequest: null,
  })
  client.on('error', () => {}) // it connects again
  for await (const item of readline.createInterface({ input: process.stdin })) {
    await client.sadd('cart', item)
    console.log(String(await client.scard('cart')))
  }
  client.disconnect()
  console.log('done')
}

main(...process.argv.slice(2))
