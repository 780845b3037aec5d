// The facts to which footprints reduce rows and responses.

import { expect, it } from 'vitest';
import { FactMaker } from '../../../src/clients/footprints/fact-maker.ts';

const change = (before, after) => ({ table: 't', before, after });
const factsOf = (...changes) => new FactMaker().ofChanges(changes, 'request');

it('counts inserted and deleted rows', () => {
  expect(
    factsOf(change(null, { 'a b': 'x', c: null }), change({}, null), change({}, null)),
  ).toEqual({ '+t': 1, '+t a_b=#0': 1, '+t a_b set': 1, '+t c=#1': 1, '-t': 2 });
});

it.each([
  ['price', '0.10', '0.30', 0.2],
  ['tags', [], ['a'], 1],
  ['paid', 0, 5, 5],
  ['stock', 2e9, 2e9 - 1, -1],
  ['tokens', 10, 9, -1],
  ['stats', { likes: 1, at: 1.7e9 }, { likes: 2, at: 1.8e9 }, 1],
  ['last_post_id', 1, 3, null],
  ['lastPostId', 1, 3, null],
  ['status', 0, 2, null],
  ['otp', 0, 123456, null],
  ['reset_token', 0, 123456, null],
  ['deleted_at', 0, 1.7e9, null],
])('gives %s from %j to %j the step %s', (column, old, now, step) => {
  const details = ['', ' to #0', ...(step ? [` by ${step}`] : [])];
  expect(Object.keys(factsOf(change({ [column]: old }, { [column]: now })))).toEqual(
    details.map((each) => `~t.${column}${each}`),
  );
});

it('ignores timestamps that only advance', () => {
  const before = { a: '2026-01-01 10:00', b: 1.7e12, last_login: 0 };
  expect(factsOf(change(before, { a: '2026-01-01 10:01', b: 1.8e12, last_login: 1.7e9 }))).toEqual(
    {},
  );
});

it('keeps only the shared details of many rows', () => {
  const changes = Array.from({ length: 30 }, (_, n) => change({ n }, { n: n + 1 }));
  expect(factsOf(...changes)).toEqual({ '~t.n': 30, '~t.n by 1': 30 });
});

it('treats the id of each request as the same value', () => {
  const maker = new FactMaker();
  const of = (id) => maker.ofChanges([change(null, { mail: `${id}@example.com` })], id);
  expect(of('one')).toEqual(of('two'));
});

it('stores no value of a response, and no key that may be a token', () => {
  const body = { user: { token: 'hunter2' }, k3y: ['hunter2'] };
  const reply = { body, text: JSON.stringify(body), http: { status: 200 } };
  expect(new FactMaker().ofResult({ kind: 'ok', reply }, 'request').fields).toEqual([
    '$.user.token',
    '$.user.token=#0',
    '$.*',
  ]);
});
