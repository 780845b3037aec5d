// Accepts connections, and logs how far its wall clock has moved against its monotonic clock.

import { createServer } from 'node:net';

const start = Date.now() - performance.now();
createServer((socket) => socket.destroy()).listen(8080);
setInterval(() => console.log(`offset ${Math.round(Date.now() - performance.now() - start)}`), 200);
