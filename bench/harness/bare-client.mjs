// The baseline of cost.ts: the operations of the set workload, sent by ioredis and not recorded.
// Plain JavaScript, so that no loader affects it. Prints its CPU time and operations as JSON.

import { Redis } from 'ioredis';

const { host, seconds, concurrency, keys, operationsPerKey } = JSON.parse(process.argv[2]);
const WARM_UP_OPERATIONS = 20_000;
const clients = Array.from({ length: concurrency }, () => new Redis({ host }));
let sent = 0;

async function drive(client, isDone) {
  while (!isDone()) {
    const turn = Math.floor(sent / keys);
    const key = `k${Math.floor(turn / operationsPerKey) * keys + (sent++ % keys)}`;
    await (turn % 5 === 2 ? client.smembers(key) : client.sadd(key, turn % operationsPerKey));
  }
}

await Promise.all(clients.map((client) => drive(client, () => sent >= WARM_UP_OPERATIONS)));
const before = process.cpuUsage();
const end = AbortSignal.timeout(Math.round(seconds * 1_000));
await Promise.all(clients.map((client) => drive(client, () => end.aborted)));
const { user, system } = process.cpuUsage(before);
const usage = { seconds: (user + system) / 1e6, operations: sent - WARM_UP_OPERATIONS };
process.stdout.write(JSON.stringify(usage));
for (const client of clients) client.disconnect();
