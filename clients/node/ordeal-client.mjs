// Ordeal client library for JavaScript clients that run as a separate process. Copy this file next
// to your client. Example:
//
//   import { serve } from './ordeal-client.mjs';
//
//   serve(({ request }) => ({
//     write: (key, value) => request('PUT', `/kv/${key}`, { value }),
//     read: async (key) => (await request('GET', `/kv/${key}`)).value,
//   }));
//
// Write one function for each operation of the workload. It receives the key and the value, if the
// operation has them, then `{ signal, timeoutMs }`, and returns the result. Throw a `Fail` if the
// operation definitely had no effect. A refused connection also counts as a failure, unless
// `request` has already reached a server during the operation. A TypeError or ReferenceError without
// a `cause` ends the process; any other error is indeterminate. Do not write to stdout, which
// carries the protocol.
//
// No dependencies, Node.js 20 or newer.

import { createInterface } from 'node:readline';

/** The operation definitely had no effect, and never will: `throw new Fail('precondition')`. */
export class Fail extends Error {}

/** An HTTP error response, with its `status` and its parsed `body`. */
export class HttpError extends Error {
  constructor(status, body) {
    super(`status ${status}: ${JSON.stringify(body)}`);
    Object.assign(this, { status, body, code: `http-${status}` });
  }
}

/**
 * Performs operations until stdin closes. `open` creates a client from `{ process, home, nodes,
 * workload, options, address, request }`. The client's optional `close` is called at the end.
 */
export function serve(open) {
  console.log = console.error;
  const clients = new Map();
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const message = JSON.parse(line);
    const { type, id } = message;
    if (type === 'open') clients.set(message.process, openOne(open, message));
    const client = clients.get(message.process);
    const operations = await client.operations;
    if (type === 'close') {
      clients.delete(message.process);
      operations.close?.();
      return;
    }
    const answer = type === 'open' ? { type: 'ok' } : await perform(client, operations, message);
    process.stdout.write(`${JSON.stringify({ id, ...answer })}\n`);
  });
}

/** Creates a client. Operations that arrive before it is ready wait for it. */
function openOne(open, about) {
  const client = { signal: undefined, requests: { sent: 0 } };
  /** Returns a node's address. Defaults: the `home` node and its first port. */
  const address = (port, node = about.home) =>
    port === undefined ? Object.values(about.nodes[node])[0] : about.nodes[node][port];
  /** Sends an HTTP request and returns the JSON response. Throws `HttpError` on an error status. */
  const request = async (method, path, body, { port, node } = {}) => {
    const to = address(port, node);
    const response = await send(client.requests, `http://${to.host}:${to.port}${path}`, {
      ...{ method, signal: client.signal, headers: { 'content-type': 'application/json' } },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    const answer = text === '' ? null : JSON.parse(text);
    if (!response.ok) throw new HttpError(response.status, answer);
    return answer;
  };
  client.operations = Promise.resolve(open({ ...about, address, request }));
  return client;
}

/** Like `fetch`, but counts the requests that may have arrived, including redirected ones. */
async function send(requests, url, options, redirects = 0) {
  requests.sent++;
  const response = await fetch(url, { ...options, redirect: 'manual' }).catch((error) => {
    if (error.cause?.code === 'ECONNREFUSED') requests.sent--;
    throw error;
  });
  const { status, headers } = response;
  if (![301, 302, 303, 307, 308].includes(status) || !headers.has('location')) return response;
  await response.body?.cancel();
  // The limit and the change of method are those of `fetch`.
  if (redirects === 20) throw new Error('too many redirects');
  const isGet = status === 303 || (status < 303 && /^post$/i.test(options.method));
  const next = isGet ? { signal: options.signal } : options;
  return send(requests, new URL(headers.get('location'), url), next, redirects + 1);
}

async function perform(client, operations, { f, timeoutMs, ...message }) {
  if (operations[f] === undefined) return outcome('fail', 'not-offered', `the client has no ${f}`);
  client.signal = AbortSignal.timeout(timeoutMs);
  client.requests = { sent: 0 };
  const words = ['key', 'value'].filter((name) => name in message).map((name) => message[name]);
  try {
    const value = await operations[f](...words, { signal: client.signal, timeoutMs });
    return { type: 'ok', value };
  } catch (error) {
    // A bug in the client would affect every operation, so it ends the process.
    const isSlip = error instanceof TypeError || error instanceof ReferenceError;
    if (isSlip && error.cause === undefined) throw error;
    if (error instanceof Fail) return outcome('fail', error.message, error.message);
    const reason = error.cause ?? error;
    // A refused request was never sent, but an earlier one may have taken effect.
    const kind = reason.code === 'ECONNREFUSED' && client.requests.sent === 0 ? 'fail' : 'info';
    return outcome(kind, String(reason.code ?? reason.name), String(reason.message));
  }
}

const outcome = (type, code, text) => ({ type, error: { code, text } });
