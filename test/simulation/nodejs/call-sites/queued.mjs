// Makes calls that wait in the queues of drivers. Each call's name has a marker that is on one line.

import fs from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import pg from 'pg';

const ignore = () => undefined;
const drain = (response) => response.resume();
http.createServer((_, response) => response.end()).listen(3000);
await sleep(3_000);

const pool = new pg.Pool({ host: 'db', user: 'postgres', password: 'secret', max: 1 });
const client = await pool.connect();
const waiting = [
  pool.query('DELETE FROM markpoolfirst'),
  pool.query('DELETE FROM markpoolsecond WHERE id = $1', [1]),
];
client.query('DELETE FROM markclientfirst', ignore);
await client.query('DELETE FROM markclientsecond').catch(ignore);
client.release();
await Promise.allSettled(waiting);

const redis = new Redis({ host: 'cache' });
redis.set('markofflinefirst', 1);
await redis.set('markofflinesecond', 1);
await redis.get('markonline');

const url = 'http://app:3000';
const fetched = fetch(`${url}/markfetchfirst`);
await fetch(`${url}/markfetchsecond`, { method: 'POST', body: 'x' });
await fetched;
await sleep(10);
await fetch(`${url}/markfetchreused`);

const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
http.get(`${url}/markagentfirst`, { agent }, drain);
http.get(`${url}/markagentsecond`, { agent }, drain);

process.chdir(process.env.DATA);
fs.writeFileSync('markblocking', 'x');
// These occupy the thread pool.
for (let job = 0; job < 8; job++) fs.writeFile('markbusy', 'x', ignore);
fs.writeFile('markcallback', 'x', ignore);
fs.promises.writeFile('markunawaited', 'x');
await fs.promises.writeFile('markawaited', 'x');

await sleep(1_000);
console.log(performance.now(), Math.random());
process.exit();
