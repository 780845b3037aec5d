// An application that stores the order and the invoice of its largest size in two requests.

import { projectWith } from './project-files.ts';

/** The order is written on line 5, and the invoice on line 6. */
const APP = `const post = (path, id) => fetch('http://store:3000/' + path, { method: 'POST', body: id });
async function order({ id, size }) {
  await post('stock', 'one');
  if (size < 3) return post('both', id);
  await post('orders', id);
  await post('invoices', id);
}
require('http').createServer((request, response) => require('stream/consumers').json(request)
  .then(order).then(() => 200, () => 500).then((status) => response.writeHead(status).end('{}'))).listen(3000);`;

const STORE = `const unbilled = new Set();
require('http').createServer(async (request, response) => {
  const id = await require('stream/consumers').text(request).catch(() => '');
  if (request.url === '/orders' && id) unbilled.add(id);
  if (request.url === '/invoices') unbilled.delete(id);
  response.end(JSON.stringify([...unbilled]));
}).listen(3000);`;

/** `volumes` are added to the store. */
export function dualWriteProject(volumes: readonly string[] = []): string {
  const service = (name: string, more: readonly string[]) => ({
    image: 'node:20',
    working_dir: '/app',
    command: `node ${name}.js`,
    expose: [3000],
    volumes: ['.:/app', ...more],
  });
  const orders = {
    compose: './compose.yaml',
    nodes: ['app', 'store'],
    clientServices: ['app'],
    recoverWithin: '3s',
    actions: {
      order: { post: '/', body: { id: '{id}', size: '{size}' }, values: { size: [1, 2, 3] } },
    },
    checks: { billed: { noRows: 'eventually', service: 'store', get: '/', within: '2s' } },
  };
  const services = { app: service('app', []), store: service('store', volumes) };
  return projectWith({
    'app.js': APP,
    'store.js': STORE,
    'compose.yaml': JSON.stringify({ services }),
    'ordeal.yaml': JSON.stringify({ systems: { orders } }),
  });
}
