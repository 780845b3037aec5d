// One table of responses, which an HTTP mapping and a step must classify alike.

import { describe, expect, it } from 'vitest';
import { httpClient } from '../../../src/library/ordeal.ts';
import { clientsOf } from '../../support/own-client.ts';
import { reply, rulesClient } from '../../support/rules-client.ts';

const reset = (response) => response.socket.resetAndDestroy();
const cut = (status) => (response) =>
  response.writeHead(status, { 'content-length': 99 }).write('{"ok', () => response.socket.end());

const REJECTED = { ok: false };
const BY_BODY = { fail: { '$.ok': false } };
const ERRORS = { data: { saved: true }, errors: [{ message: 'expired' }] };
const GRAPHQL = { body: { query: 'mutation { save(a: 1) { id } }' } };
const INJECTED = { 'Ordeal-Replaced-Response': 'true' };

const RESPONSES = [
  ['a success', {}, 201, 'ok'],
  ['a success that ok does not list', { ok: 201 }, 202, 'info'],
  ['a listed refusal', { fail: 409 }, 409, 'fail'],
  ['a refusal with a 2xx status', { fail: { status: 204 } }, 204, 'fail'],
  ['a status in both lists', { ok: 200, fail: { status: 200 } }, 200, 'info'],
  ['an unlisted client error', {}, 409, 'info'],
  ['a server error', { fail: 409 }, 503, 'info'],
  ['a listed server error', { fail: 503 }, 503, 'fail'],
  ['an injected server error', { fail: 500 }, reply(500, '', INJECTED), 'info'],
  ['an injected server error in ok', { ok: [200, 500] }, reply(500, '', INJECTED), 'info'],
  ['a rejection in a 200', { ok: 200, ...BY_BODY }, REJECTED, 'fail'],
  ['a rejection in a 409', BY_BODY, reply(409, REJECTED), 'fail'],
  ['a rejection in a 500', BY_BODY, reply(500, REJECTED), 'info'],
  [
    'a rejection in a listed 500',
    { fail: { status: 500, '$.ok': false } },
    reply(500, REJECTED),
    'fail',
  ],
  [
    'a rejection with another status',
    { fail: { status: 409, '$.ok': false } },
    reply(400, REJECTED),
    'info',
  ],
  ['a rejection with braces', { fail: { '$.error': 'no {a b}' } }, { error: 'no {a b}' }, 'fail'],
  ['a reset', {}, reset, 'info'],
  ['a cut body after a success', {}, cut(200), 'ok'],
  ['a cut body after a refusal', { fail: 409 }, cut(409), 'fail'],
  ['a cut body that a condition needs', BY_BODY, cut(200), 'info'],
  ['a cut GraphQL response', GRAPHQL, cut(200), 'info'],
  ['warnings of a REST API', {}, ERRORS, 'ok'],
  ['warnings of a search', { body: { query: 'red shoes' } }, ERRORS, 'ok'],
  ['a GraphQL error', GRAPHQL, ERRORS, 'info'],
  ['errors without data', {}, { errors: ERRORS.errors }, 'info'],
  ['errors without a result', { body: { id: 'a1' } }, { ...ERRORS, data: { save: null } }, 'info'],
  ['an error of a bare mutation', { body: { query: 'mutation { save }' } }, ERRORS, 'info'],
  ['an error of GraphQL as text', { body: JSON.stringify(GRAPHQL.body) }, ERRORS, 'info'],
  ['an error of a persisted query', { post: '/graphql', body: { id: 'a1' } }, ERRORS, 'info'],
  [
    'a listed GraphQL error',
    { ...GRAPHQL, fail: { '$.errors[*].message': 'expired' } },
    ERRORS,
    'fail',
  ],
  ['a JSON-RPC error', {}, { jsonrpc: '2.0', error: { message: 'no' } }, 'info'],
  ['a redirect to a login', {}, reply(302, '', { location: '/login' }), 'info'],
  ['a listed redirect', { ok: 303 }, reply(303, '', { location: '/receipt' }), 'ok'],
  ['a redirect that refuses', { fail: { status: 302 } }, reply(302, '', { location: '/' }), 'fail'],
];

describe.each(RESPONSES)('%s', (_, fields, response, type) => {
  it(`is ${type} in both forms`, async () => {
    const request = { post: '/', ...fields };
    const { act, address } = await rulesClient({ action: request });
    const step = await act([response]);
    // The server repeats its last reply.
    const mapping = httpClient({ register: { write: request } });
    const client = await clientsOf(mapping, { workload: 'register', address }).open();
    const mapped = await client.invoke({ f: 'write', key: 'k', value: 1 });
    expect([step.type, mapped.type]).toEqual([type, type]);
  });
});
