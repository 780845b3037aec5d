// Increments a counter ten times a second, and prints each new value.

import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

for (;;) {
  const socket = connect(6379, 'db').end('INCR counter\r\n');
  const reply = (await socket.toArray().catch(() => [])).join('');
  if (reply !== '') console.log(reply.slice(1).trim());
  await sleep(100);
}
