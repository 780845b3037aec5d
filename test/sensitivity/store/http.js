// The HTTP server for clients.

import { createServer } from 'node:http';
import { hosts } from './settings.js';

const PORT = 3000;

export const urlOf = (node, path) => `http://${hosts[node]}:${PORT}${path}`;

/** `respond` maps a request to `[status, body, headers]`. */
export function serveClients(respond, port = PORT) {
  createServer({ keepAliveTimeout: 600_000 }, async (request, response) => {
    const [status, body, headers] = await respond(request);
    response.writeHead(status, { 'content-type': 'application/json', ...headers });
    response.end(JSON.stringify(body));
  }).listen(port, '0.0.0.0');
}
