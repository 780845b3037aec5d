// The baselines of cost.ts: the same operations, sent by ioredis or node:http and not recorded.
// Plain JavaScript, so that no loader affects it. Prints its CPU time and operations as JSON.

import { randomUUID } from 'node:crypto';
import { Agent, request } from 'node:http';
import { Redis } from 'ioredis';

const { system, host, seconds, concurrency, keys, operationsPerKey } = JSON.parse(process.argv[2]);
const WARM_UP_OPERATIONS = 20_000;
const agent = new Agent({ keepAlive: true });
const clients = Array.from({ length: concurrency }, () =>
  system === 'redis' ? new Redis({ host }) : null,
);
let sent = 0;

function send(method, path, body) {
  return new Promise((resolve) => {
    const headers = body && { 'content-type': 'application/json' };
    request({ host, port: 8080, method, path, headers, agent }, (response) => {
      let text = '';
      response.on('data', (chunk) => {
        text += chunk;
      });
      response.on('end', () => resolve(JSON.parse(text)));
    }).end(JSON.stringify(body));
  });
}

const perform = {
  redis: (key, value, client) => (value % 5 === 2 ? client.smembers(key) : client.sadd(key, value)),
  mapping: (key, value) =>
    value % 2 === 0 ? send('GET', `/kv/${key}`) : send('PUT', `/kv/${key}`, { value }),
  action: () => send('POST', '/orders', { id: randomUUID(), amount: 1 }),
}[system];

async function drive(client, isDone) {
  while (!isDone()) {
    const turn = Math.floor(sent / keys);
    const key = `k${Math.floor(turn / operationsPerKey) * keys + (sent++ % keys)}`;
    await perform(key, turn % operationsPerKey, client);
  }
}

await Promise.all(clients.map((client) => drive(client, () => sent >= WARM_UP_OPERATIONS)));
const before = process.cpuUsage();
const end = AbortSignal.timeout(Math.round(seconds * 1_000));
await Promise.all(clients.map((client) => drive(client, () => end.aborted)));
const { user, system: kernel } = process.cpuUsage(before);
const usage = { seconds: (user + kernel) / 1e6, operations: sent - WARM_UP_OPERATIONS };
process.stdout.write(JSON.stringify(usage));
for (const client of clients) client?.disconnect();
