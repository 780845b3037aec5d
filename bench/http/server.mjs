// The service of the HTTP benchmarks: registers and a count of orders, in memory.

import { createServer } from 'node:http';

const registers = new Map();
let orders = 0;

function answer({ method, url }, body) {
  if (url === '/orders') return method === 'POST' ? ++orders : orders;
  if (method === 'PUT') registers.set(url, JSON.parse(body).value);
  return registers.get(url) ?? null;
}

createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => {
    body += chunk;
  });
  request.on('end', () => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ value: answer(request, body) }));
  });
}).listen(8080);
