import { expect, it } from 'vitest';
import { CallNames } from '../../../../src/run/points/calls/call-names.ts';
import { dialogue, play } from './conversation.ts';

const callOf = (request: string) => play(dialogue(request), { sizes: [7] }).calls[0]!;
const persisted = (sha256Hash: string) => ({ extensions: { persistedQuery: { sha256Hash } } });

function post(body: unknown, header = 'Host: a') {
  const text = JSON.stringify(body);
  return callOf(`POST /api HTTP/1.1\r\n${header}\r\nContent-Length: ${text.length}\r\n\r\n${text}`);
}

it.each([
  [{ query: 'mutation charge($id: ID!) { pay(id: $id) }' }, ' charge', 'write'],
  [{ query: '{ alice: user(key: ") hunter2", a: { b: C }) @live { id } } # x' }, ' user', 'read'],
  [{ query: 'fragment F on U { id } mutation { pay { ...F } }' }, ' pay', 'write'],
  [{ query: 'query A { a } mutation B { b }', operationName: 'B' }, ' B', 'write'],
  [[{ query: '{ b }' }, { query: 'mutation { a }' }, { query: '{ b }' }], ' a,b', 'write'],
  [{ ...persisted('1'), operationName: 'Cart_81723' }, ' Cart_{id}', 'write'],
  [persisted('1'), ' persisted', 'write'],
  [{ jsonrpc: '2.0', method: 'orders.add', params: ['hunter2'] }, ' orders.add', 'write'],
  [{ query: 'mutation hunter2' }, '', 'write'],
  [{ query: '{job="hunter2"}' }, '', 'write'],
  [{ method: 'card', id: 1, operationName: 'hunter2' }, '', 'write'],
  [[null, 1], '', 'write'],
])('names a request with the body %j', (body, suffix, role) => {
  expect(post(body)).toMatchObject({ name: `POST /api${suffix}`, role });
});

it('counts a PUT that stores a query as a write', () => {
  const request = 'PUT /saved HTTP/1.1\r\nContent-Length: 15\r\n\r\n{"query":"{a}"}';
  expect(callOf(request).role).toBe('write');
});

it('distinguishes persisted queries by their hash', () => {
  expect(post(persisted('1')).shape).not.toBe(post(persisted('2')).shape);
});

it('finds an operation in a header, a query string and a chunked body', () => {
  expect(post({}, 'X-Amz-Target: DynamoDB_20120810.PutItem').name).toBe('POST /api PutItem');
  expect(callOf('GET /?query=mutation%7Bpay%7D HTTP/1.1\r\n\r\n')).toMatchObject({
    name: 'GET / pay',
    role: 'write',
  });
  const chunks = '9\r\n{"query":\r\n6\r\n"{a}"}\r\n0\r\n\r\n';
  expect(callOf(`POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n${chunks}`).name).toBe(
    'POST / a',
  );
});

it('does not merge the operations of a large API', () => {
  const names = new CallNames([], () => undefined);
  for (let index = 0; index < 99; index++)
    names.nameOf({ from: 'a', to: 'b', ...post({ query: `{ field${index} }` }) });
  expect(names.merged.size).toBe(0);
});

it.each(['text/event-stream', 'application/x-ndjson'])(
  'does not wait for the end of %s',
  (type) => {
    const rest = `\r\nContent-Type: ${type}\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n\n\r\n`;
    const { lines, mostHeld } = play(
      dialogue(`POST /feed HTTP/1.1${rest}`, `HTTP/1.1 200 OK${rest}`),
    );
    expect([lines, mostHeld]).toEqual([['POST /feed: ok'], 0]);
  },
);
