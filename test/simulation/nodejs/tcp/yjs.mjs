// A Yjs array over WebSockets. `n1` is the hub; the others insert 40 elements each at random places.

import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { WebSocket, WebSocketServer } from 'ws';
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs';

const { ID, DATA } = process.env;
const file = `${DATA}/document`;
const doc = new Doc();
const list = doc.getArray('list');
if (existsSync(file)) applyUpdate(doc, readFileSync(file));

function synchronize(socket) {
  const forward = (update, origin) => origin === socket || socket.send(update);
  doc.on('update', forward);
  socket.on('close', () => doc.off('update', forward));
  socket.on('message', (update) => applyUpdate(doc, update, socket));
  socket.send(encodeStateAsUpdate(doc));
}

function connect() {
  const socket = new WebSocket('ws://n1:3000');
  socket.on('open', () => synchronize(socket));
  socket.on('error', ({ code }) => console.error(code));
  socket.on('close', () => setTimeout(connect, 500));
}

if (ID === 'n1') new WebSocketServer({ port: 3000 }).on('connection', synchronize);
else {
  connect();
  setInterval(() => {
    const count = list.toArray().filter((element) => element.startsWith(ID)).length;
    if (count === 40) return;
    list.insert(Math.floor(Math.random() * (list.length + 1)), [`${ID}.${count}`]);
    writeFileSync(`${file}.new`, encodeStateAsUpdate(doc));
    renameSync(`${file}.new`, file);
  }, 300);
}
setInterval(() => console.log(JSON.stringify(list)), 1_000);
