// An application that acknowledges an order even if storing it failed, and deals with it afterwards.

import { projectWith } from './project-files.ts';

const APP = `const store = (id) => fetch('http://store:3000/orders', { method: 'POST', body: id })
  .then(({ ok }) => ok, () => false);
const pending = [];
const retry = (id) => setTimeout(async () => (await store(id)) || retry(id), 60_000);
let pause = null;
const pauseFor = (ms) => (id) => {
  pause = new Promise((resolve) => setTimeout(resolve, ms));
  pause.then(() => store(id));
};
const onFailure = {
  late: retry,
  paused: pauseFor(50_000),
  stalled: pauseFor(1e9),
  lost: () => {},
  'next-request': (id) => pending.push(id),
  hang: () => new Promise(() => {}),
  slow: () => new Promise((_, reject) => setTimeout(reject, 20_000)),
}[process.env.MODE];
async function order({ id }) {
  if (pause) return void pause.then(() => store(id));
  for (const each of [...pending.splice(0), id]) if (!(await store(each))) await onFailure(each);
}
require('http').createServer((request, response) => require('stream/consumers').json(request)
  .then(order).then(() => 200, () => 500).then((status) => response.writeHead(status).end('{}'))).listen(3000);`;

const STORE = `const orders = new Set();
require('http').createServer(async (request, response) => {
  const id = await require('stream/consumers').text(request).catch(() => '');
  if (id) orders.add(id);
  response.end(JSON.stringify(id ? {} : request.url === '/count' ? orders.size : [...orders]));
}).listen(3000);`;

export const STORED = { atLeastOnce: 'order', service: 'store', get: '/' };
export const COUNTED = { sum: 'order', service: 'store', get: '/count' };

export function queueApp(MODE: string, stored: object = STORED): string {
  const service = (name: string) => ({
    ...{ image: 'node:20', command: `node /app/${name}.js`, environment: { MODE } },
    ...{ expose: [3000], volumes: ['.:/app:ro'] },
  });
  const orders = {
    compose: './compose.yaml',
    nodes: ['app', 'store'],
    clientServices: ['app'],
    actions: { order: { post: '/', body: { id: '{id}' } } },
    checks: { stored },
  };
  return projectWith({
    'app.js': APP,
    'store.js': STORE,
    'compose.yaml': JSON.stringify({ services: { app: service('app'), store: service('store') } }),
    'ordeal.yaml': JSON.stringify({ systems: { orders } }),
  });
}
