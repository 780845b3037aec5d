// Calls between nodes, as JSON lines over one TCP connection for each peer.

import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { hosts, TIMEOUT_MS } from './settings.js';

const PORT = 3001;
const sockets = new Map();
let lastCall = 0;

function send(socket, message) {
  socket.write(`${JSON.stringify(message)}\n`);
}

function onMessages(socket, receive) {
  const close = () => socket.destroy();
  socket.setNoDelay().on('error', close);
  const lines = createInterface({ input: socket }).on('error', close);
  // At the end of a stream, readline also emits an incomplete line.
  lines.on('line', (line) => socket.readableEnded || receive(JSON.parse(line)));
}

function socketTo(peer) {
  if (sockets.get(peer)?.writable) return sockets.get(peer);
  const socket = connect(PORT, hosts[peer]);
  onMessages(socket, ({ number, reply }) => socket.emit(`reply ${number}`, reply));
  sockets.set(peer, socket);
  return socket;
}

/** Resolves to the reply, or to null after a timeout. */
export function call(peer, method, request) {
  const socket = socketTo(peer);
  const number = ++lastCall;
  send(socket, { number, method, request });
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      // A new connection avoids TCP's long backoff after a partition.
      socket.destroy();
      resolve(null);
    }, TIMEOUT_MS);
    socket.once(`reply ${number}`, (reply) => {
      clearTimeout(timer);
      resolve(reply);
    });
  });
}

export function servePeers(methods) {
  createServer((socket) =>
    onMessages(socket, async ({ number, method, request }) =>
      send(socket, { number, reply: await methods[method](request) }),
    ),
  ).listen(PORT, '0.0.0.0');
}
