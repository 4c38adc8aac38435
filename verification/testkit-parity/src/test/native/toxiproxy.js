// Node's own fetch drives our Toxiproxy server, whose proxy stands in front of an echo server of this program.
//
// Ends with status 0, after the line "done", where all held.

const assert = require('node:assert')
const { once } = require('node:events')
const net = require('node:net')

const WAIT_MILLIS = 30_000

async function ask(expectedStatus, method, path, body) {
  const response = await fetch(process.argv[2] + path, { method, body: JSON.stringify(body) })
  const text = await response.text()
  assert.strictEqual(response.status, expectedStatus, `${method} ${path}: ${text}`)
  return text && JSON.parse(text)
}

// Sends a word through the proxy, and it comes back, but not before that time.
async function echo({ listen }, leastMillis = 0) {
  const [host, port] = listen.split(':')
  const begin = performance.now()
  const socket = net.connect({ host, port })
  socket.write('hello')
  const [answer] = await once(socket, 'data')
  assert.strictEqual(String(answer), 'hello')
  socket.destroy()
  const millis = performance.now() - begin
  assert(millis >= leastMillis, `the word took ${millis} ms, and not ${leastMillis}`)
}

async function main() {
  const server = net.createServer((socket) => socket.on('error', () => {}).pipe(socket))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const upstream = `127.0.0.1:${server.address().port}`

  const refusal = await ask(400, 'POST', '/proxies', { name: 'echo' })
  assert.deepStrictEqual(refusal, { error: 'missing required field: upstream', status: 400 })
  const proxy = await ask(201, 'POST', '/proxies', { name: 'echo', listen: '127.0.0.1:0', upstream })
  await echo(proxy)

  await ask(200, 'POST', '/proxies/echo/toxics', { name: 'slow', type: 'latency', attributes: { latency: 100 } })
  await echo(proxy, 100)
  await ask(200, 'PATCH', '/proxies/echo/toxics/slow', { attributes: { latency: 300 } })
  await echo(proxy, 300)
  await ask(204, 'DELETE', '/proxies/echo/toxics/slow')
  assert.deepStrictEqual(await ask(200, 'GET', '/proxies/echo/toxics'), [])

  await ask(200, 'POST', '/proxies/echo/toxics', { type: 'reset_peer' })
  await assert.rejects(echo(proxy), { code: 'ECONNRESET' })
  await ask(200, 'PATCH', '/proxies/echo', { enabled: false })
  await assert.rejects(echo(proxy), { code: 'ECONNREFUSED' })
  await ask(204, 'POST', '/reset')
  await echo(proxy)

  const { proxies } = await ask(201, 'POST', '/populate', [{ name: 'other', listen: '127.0.0.1:0', upstream }])
  await echo(proxies[0])
  assert.deepStrictEqual(Object.keys(await ask(200, 'GET', '/proxies')), ['echo', 'other'])
  await ask(204, 'DELETE', '/proxies/echo')
  await assert.rejects(echo(proxy), { code: 'ECONNREFUSED' })
  await ask(404, 'GET', '/proxies/echo')
  console.log('done')
  process.exit(0)
}

function fail(failure) {
  console.log(failure)
  process.exit(1)
}

setTimeout(() => fail(`not done after ${WAIT_MILLIS} ms`), WAIT_MILLIS)
main().catch(fail)
