// JSON over HTTP, with paths of the form /OPERATION/KEY/VALUE.

import { createServer, get } from 'node:http';
import { json } from 'node:stream/consumers';

const PORT = 3000;

export async function request(host, path) {
  const response = await new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(1_000);
    get({ host, port: PORT, path, signal }, resolve).on('error', reject);
  });
  const body = await json(response);
  if (response.statusCode !== 200) throw new Error(body);
  return body;
}

/** Responds with the handler's result, or with the `status` of its error (default: 500). */
export function serve(handle) {
  createServer(async ({ url: path }, response) => {
    const [, operation, key, value] = path.split('/');
    try {
      response.end(JSON.stringify(await handle({ path, operation, key, value: Number(value) })));
    } catch (error) {
      response.writeHead(error.status ?? 500).end(JSON.stringify(error.message));
    }
  }).listen(PORT, '0.0.0.0');
}
