// A round-robin load balancer, which never retries a request.

import { serveClients, urlOf } from './http.js';
import { peers, TIMEOUT_MS } from './settings.js';

let turn = 0;

serveClients(async ({ method, url }) => {
  const node = peers[turn++ % peers.length];
  try {
    const signal = AbortSignal.timeout(2 * TIMEOUT_MS);
    const response = await fetch(urlOf(node, url), { method, signal });
    return [response.status, await response.json()];
  } catch {
    return [502, 'no response from the store'];
  }
}, 8080);
