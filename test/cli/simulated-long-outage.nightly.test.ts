// An application's default run finds a worker that survives only short outages of its queue.

import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

/** A durable log. `read N` blocks until entry N exists. */
const QUEUE = String.raw`
  import fs from 'node:fs';
  import net from 'node:net';
  process.on('SIGTERM', () => process.exit());
  fs.appendFileSync('/data/log', '');
  const log = fs.readFileSync('/data/log', 'utf8').split('\n').slice(0, -1);
  const waiting = [];
  net.createServer((socket) => socket.on('error', () => {}).once('data', (data) => {
    const [command, value] = String(data).split(' ');
    const read = () => (value in log ? socket.end(log[value]) : waiting.push(read));
    if (command === 'read') return read();
    fs.appendFileSync('/data/log', value + '\n', { flush: true });
    log.push(value);
    socket.end('ok');
    for (const wake of waiting.splice(0)) wake();
  })).listen(4000);`;

/** As in BullMQ issue 4585, a watchdog that fires during an outage ends the reconnection. */
const APP = `
  import http from 'node:http';
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  process.on('SIGTERM', () => process.exit());
  const call = (request) => new Promise((resolve) => {
    const socket = net.connect(4000, 'queue').setTimeout(1000, () => socket.destroy());
    socket.on('data', (data) => resolve(String(data))).on('error', () => resolve(null));
    socket.on('close', () => resolve('')).write(request);
  });
  const done = [];
  http.createServer(async (request, response) => {
    if (request.method === 'GET') return response.end(JSON.stringify(done));
    response.writeHead((await call('add ' + request.url.slice(1))) ? 200 : 500).end();
  }).listen(3000);
  let reachedAt = Date.now();
  while (process.argv[2] === 'fixed' || Date.now() - reachedAt < 8000) {
    const id = await call('read ' + done.length);
    if (id === null) await sleep(100);
    else reachedAt = Date.now();
    if (id) done.push(id);
  }`;

it.each([
  ['broken', 'invalid'],
  ['fixed', 'valid'],
])(
  'a %s worker is %s after the closing outage',
  async (mode, verdict) => {
    const node = { image: 'node:20', restart: 'always' };
    const services = {
      app: {
        ...node,
        command: `node /app/app.mjs ${mode}`,
        expose: [3000],
        volumes: ['.:/app:ro'],
      },
      queue: {
        ...node,
        command: 'node /app/queue.mjs',
        expose: [4000],
        volumes: ['.:/app:ro', 'data:/data'],
      },
    };
    const app = {
      compose: './compose.yaml',
      nodes: ['app', 'queue'],
      clientServices: ['app'],
      actions: { order: { post: '/{id}' } },
      checks: { done: { atLeastOnce: 'order', get: '/', within: '15s' } },
    };
    const folder = projectWith({
      'app.mjs': APP,
      'queue.mjs': QUEUE,
      'compose.yaml': JSON.stringify({ services, volumes: { data: {} } }),
      'ordeal.yaml': JSON.stringify({ systems: { app } }),
    });
    const words = ['run', '--runtime', 'sim', '--seed', '1', '--rate', '5', '--json'];
    const { results } = JSON.parse((await startOrdeal(words, {}, folder)).stdout);
    const [lull, outage] = results.faults.slice(-2);
    expect(outage.resolved).toMatchObject({
      effect: { type: 'outage' },
      links: [{ from: 'app', to: 'queue' }],
    });
    expect(outage.injectedAt).toBeLessThan(lull.healedAt);
    expect(results.verdict).toBe(verdict);
  },
  240_000,
);
