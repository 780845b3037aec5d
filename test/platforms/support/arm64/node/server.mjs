// Answers each connection with the time in Unix milliseconds.

import { createServer } from 'node:net';

createServer((socket) => socket.on('error', () => {}).end(String(Date.now()))).listen(8080);
// A run without a clock hook observes these reads.
setInterval(Date.now, 100);
