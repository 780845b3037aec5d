// The service of the HTTP benchmarks: registers and a count of orders, in memory.

import { createServer } from 'node:http';

const registers = new Map();
let orders = 0;

function answer({ method, url }, body, response) {
  if (url === '/orders') return method === 'POST' ? ++orders : orders;
  const current = registers.get(url) ?? null;
  if (method === 'GET') return current;
  const { from = current, value } = JSON.parse(body);
  if (from === current) registers.set(url, value);
  else response.statusCode = 409;
  return current;
}

createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => {
    body += chunk;
  });
  request.on('end', () => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ value: answer(request, body, response) }));
  });
}).listen(8080);
