// A grow-only set on socket.io. `n1` is the hub; the others add 40 elements each, and send all that
// they know whenever they connect.

import { appendFileSync, readFileSync } from 'node:fs';

const { ID, DATA } = process.env;
const file = `${DATA}/added`;
appendFileSync(file, '');
const set = new Set(readFileSync(file, 'utf8').split('\n').slice(0, -1));
const merge = (elements) => {
  for (const element of elements) set.add(element);
};

if (ID === 'n1') {
  const { Server } = await import('socket.io');
  new Server(3000, { pingInterval: 1_000, pingTimeout: 1_000 }).on('connection', (socket) => {
    socket.emit('add', [...set]);
    socket.on('add', (elements) => {
      merge(elements);
      socket.broadcast.emit('add', elements);
    });
  });
} else {
  const { io } = await import('socket.io-client');
  const socket = io('http://n1:3000', { timeout: 2_000, reconnectionDelayMax: 2_000 });
  socket.on('connect', () => socket.emit('add', [...set])).on('add', merge);
  let count = set.size;
  setInterval(() => {
    if (count === 40) return;
    const element = `${ID}.${count++}`;
    appendFileSync(file, `${element}\n`);
    set.add(element);
    socket.emit('add', [element]);
  }, 300);
}
setInterval(() => console.log(JSON.stringify([...set].sort())), 1_000);
