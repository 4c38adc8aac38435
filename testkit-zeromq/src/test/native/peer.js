// One socket of zeromq.js. ForeignSocket.java describes the arguments, the input and the output.
const readline = require("readline");
const zmq = require("zeromq");

const KINDS = { PUSH: zmq.Push, PULL: zmq.Pull, XPUB: zmq.XPublisher, SUB: zmq.Subscriber, DEALER: zmq.Dealer, ROUTER: zmq.Router };
const [kind, verb, endpoint, ...options] = process.argv.slice(2);
const socket = new KINDS[kind]();
const OPTIONS = {
  heartbeat: (value) => (socket.heartbeatInterval = Number(value)),
  identity: (value) => (socket.routingId = value),
  handover: (value) => (socket.handover = value === "1"),
  subscribe: (value) => socket.subscribe(value),
  verbose: (value) => (socket.verbosity = value === "1" ? "allSubs" : null),
  "curve-server": (value) => (socket.curveServer = value === "1"),
  "secret-key": (value) => (socket.curveSecretKey = value),
  "public-key": (value) => (socket.curvePublicKey = value),
  "server-key": (value) => (socket.curveServerKey = value),
};

async function receive() {
  for await (const frames of socket) {
    console.log(frames.join(" "));
  }
}

async function main() {
  for (const option of options) {
    const equals = option.indexOf("=");
    OPTIONS[option.slice(0, equals)](option.slice(equals + 1));
  }
  await socket[verb](endpoint);
  console.log("ready");
  if (kind !== "PUSH") {
    receive();
  }
  for await (const line of readline.createInterface({ input: process.stdin })) {
    await socket.send(line.split(" "));
  }
  process.exit(0);
}

main();
