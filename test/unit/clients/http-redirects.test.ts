// A redirect never turns a write that happened into `fail`, or a refusal into `ok`.

import { expect, it } from 'vitest';
import { type HttpRequest, httpClient } from '../../../src/library/ordeal.ts';
import { serve } from '../../support/key-value-server.ts';
import { clientsOf } from '../../support/own-client.ts';

const POST = { post: '/kv/{key}', body: { value: '{value}' }, fail: 409 };
const PUT = { put: '/kv/{key}', body: { value: '{value}' }, fail: 409 };
const GET = { get: '/kv/{key}', absent: 404 };

type Reply = readonly [status: number, body?: unknown] | 'down';

/** The first server redirects to `path` on the second, which gives `reply`. */
async function redirected(request: HttpRequest, status: number, path: string, reply: Reply) {
  const received: unknown[] = [];
  await using second = await serve((_, body, { method, headers }, response) => {
    received.push([method, body, headers.authorization]);
    response.setHeader('location', path);
    return reply === 'down' ? [500] : [...reply];
  });
  await using first = await serve((_path, _body, _request, response) => {
    response.setHeader('location', `http://127.0.0.1:${second.address.port}${path}`);
    return [status];
  });
  if (reply === 'down') await second[Symbol.asyncDispose]();
  const f = request.get === undefined ? 'write' : 'read';
  const maker = httpClient({ headers: { authorization: 'token' }, register: { [f]: request } });
  const client = await clientsOf(maker, { workload: 'register', address: first.address }).open();
  const outcome = await client.invoke(
    { f, key: 'k', value: f === 'read' ? null : 1 },
    new AbortController().signal,
  );
  return { outcome, received };
}

it.each<[string, string, HttpRequest, number, string, Reply]>([
  ['a receipt that is down', 'info', POST, 303, '/receipt', 'down'],
  ['a receipt with a status in fail', 'info', POST, 303, '/receipt', [409]],
  ['a receipt, if listed in ok', 'ok', { ...POST, ok: 303 }, 303, '/receipt', 'down'],
  ['a login page', 'info', POST, 302, '/login', [200]],
  ['a login page by 307', 'info', POST, 307, '/login', [200]],
  ['a login page, if listed in fail', 'fail', { ...PUT, fail: 302 }, 302, '/login', [200]],
  ['the posted resource', 'info', POST, 302, '/kv/k', [200]],
  ['a leader', 'ok', POST, 307, '/kv/k', [200]],
  ['a leader by 302', 'ok', PUT, 302, '/kv/k', [200]],
  ['a leader that rejects', 'fail', POST, 308, '/kv/k', [409]],
  ['a leader that rejects after 302', 'info', PUT, 302, '/kv/k', [409]],
  ['a leader that is down', 'info', POST, 307, '/kv/k', 'down'],
  ['a loop', 'info', POST, 307, '/kv/k', [307]],
  ['a leader without the key', 'ok', GET, 302, '/kv/k', [404]],
  ['a moved key that is absent', 'ok', GET, 307, '/v2/keys/k', [404]],
  ['a login page below the same path', 'info', PUT, 307, '/login/kv/k', [200, '<html>']],
  ['the value of a read', 'ok', GET, 303, '/versions/3', [200, 5]],
  ['a login page for a read', 'fail', GET, 302, '/login', [200, '<html>']],
  ['a missing page for a read', 'fail', GET, 302, '/login', [404]],
])('a redirect to %s is %s', async (_, type, ...exchange) => {
  expect((await redirected(...exchange)).outcome.type).toBe(type);
});

it('sends the method and body to the leader, but no credentials to another origin', async () => {
  const { received } = await redirected(POST, 307, '/kv/k', [200]);
  expect(received).toEqual([['POST', '{"value":1}', undefined]]);
});
