import { expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import { Stub } from '../../../src/clients/stubs/stub.ts';
import { checkStubs } from '../../../src/config/stubs/check-stubs.ts';
import type { StubDefinition } from '../../../src/config/stubs/definition.ts';

function payments() {
  const replies = {
    'POST /declined': { status: 402 },
    'POST /{kind}': {
      headers: { Location: '/{path.kind}/{id}' },
      body: { id: 'ch_{id}', amount: '{body.amount}' },
    },
  };
  const stub = new Stub({ idempotencyHeader: 'Idempotency-Key', replies }, () => undefined);
  const post = (url: string, headers = {}, body = '{"amount":5}') =>
    stub.answer({ method: 'POST', url, headers, body });
  return { stub, post };
}

it('repeats the first reply for a key, and records only effects', () => {
  const { stub, post } = payments();
  const first = post('/charges', { 'idempotency-key': 'a' });
  expect(first).toMatchObject({
    headers: { location: '/charges/1' },
    body: '{"id":"ch_1","amount":5}',
  });
  expect(post('/charges', { 'idempotency-key': 'a' })).toEqual(first);
  expect(post('/charges').body).not.toEqual(post('/charges').body);
  expect([post('/declined').status, post('/a/b?key=1').status]).toEqual([402, 501]);
  expect(stub.records).toMatchObject({ requests: { length: 3 }, unmatched: ['POST /a/b'] });
});

it('parses forms, and keeps no credentials', () => {
  const { stub, post } = payments();
  const headers = { 'content-type': 'application/x-www-form-urlencoded', 'idempotency-key': 'a' };
  const secrets = { authorization: 's', cookie: 's', 'x-api-key': 's' };
  post('/charges?page=1&access_token=s', { ...headers, ...secrets }, 'order=a+b&client_secret=s');
  expect(stub.records.requests).toEqual([
    { method: 'POST', path: '/charges', query: { page: '1' }, headers, body: { order: 'a b' } },
  ]);
});

it.each<[StubDefinition, string]>([
  [{ host: 'db' }, 'the name db is already in use'],
  [{ host: 'http://a.test' }, 'expected a host name'],
  [{ port: 443 }, 'does not serve TLS'],
  [{ replies: { '/charges': {} } }, 'expected a method and a path'],
  [{ replies: { 'GET /a': { body: '{path.id}' } } }, 'unknown placeholder {path.id}'],
  [{ replies: { 'GET /a': { headers: { 'Content-Length': '1' } } } }, 'cannot set the header'],
])('refuses %j', (stub, text) => {
  const problem = (_: unknown, message: string, hint: string) => new InputError({ message, hint });
  expect(() => checkStubs({ payments: stub }, ['db'], problem)).toThrow(text);
});
