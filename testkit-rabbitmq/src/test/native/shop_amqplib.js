// A shop with amqplib. A connection of amqplib knows one address, so the shop has a recovering connection with a consumer at each node.
//
// The argument lists the nodes. Each line of standard input is an order. Prints "confirmed ORDER" and "shipped ORDER".

const readline = require('node:readline')
const amqplib = require('amqplib')

const channels = new Set()

async function setup(model) {
  const channel = await model.createConfirmChannel()
  channel.on('close', () => channels.delete(channel))
  await channel.prefetch(5)
  await channel.consume('orders', (message) => {
    console.log(`shipped ${message.content}`)
    channel.ack(message)
  })
  channels.add(channel)
}

async function connect(address) {
  const connection = await amqplib.connect(`amqp://${address}`, { recovery: { initialDelay: 50, maxDelay: 200, setup } })
  connection.on('error', (error) => console.log(`${address}: ${error.message}`))
}

// The channels take turns. If a channel closes before the confirm, amqplib reports an error, and the next channel sends the order again.
async function publish(order) {
  for (let error = true; error; ) {
    const [channel] = channels
    channels.delete(channel)
    channels.add(channel)
    error = await new Promise((resolve) => channel.sendToQueue('orders', Buffer.from(order), { persistent: true }, resolve))
  }
}

async function main() {
  await Promise.all(process.argv[2].split(',').map(connect))
  for await (const order of readline.createInterface({ input: process.stdin })) {
    await publish(order)
    console.log(`confirmed ${order}`)
  }
  process.exit(0)
}

main()
