import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { keyPattern, pathPattern } from '../../../../src/runtime/calls/protocols/names.ts';
import type { Label } from '../../../../src/runtime/calls/protocols/parser.ts';
import { combine, describeSql } from '../../../../src/runtime/calls/protocols/sql.ts';
import { scaled } from '../../../support/tiers.ts';

function labelOf(sql: string, isMysql = false): Label {
  return combine(describeSql(sql, { isMysql, hasBackslashEscapes: isMysql }));
}

it.each([
  ['insert into public."charges" (a) values (1)', 'INSERT INTO charges', 'write'],
  ['UPDATE ONLY events_2031_04 SET n = 1', 'UPDATE events_{id}', 'write'],
  [
    'select extract(day from at), (select 1 from b) from orders for no key update',
    'SELECT FROM orders FOR UPDATE',
    'read',
  ],
  ['with j as (select id from a for update) update jobs set n = 1', 'UPDATE jobs', 'write'],
  ['select exists(select 1 from orders)', 'SELECT FROM orders', 'read'],
  ['select transfer(1, 2)', 'SELECT transfer()', 'write'],
  ['create table if not exists x (a int)', 'CREATE TABLE x', 'write'],
  ["alter user alice password 'hunter2'", 'ALTER USER', 'write'],
  ['SELECT 1', 'SELECT', 'session'],
  ['select pg_advisory_unlock_all(); close all; reset all', 'SELECT', 'session'],
  ['begin; set local a = b', 'BEGIN', 'begin'],
  ['begin; delete from a; end', 'BEGIN; DELETE FROM a; COMMIT', 'write'],
  ['rollback to s1', 'ROLLBACK TO SAVEPOINT', 'write'],
  ['select transfer(id) from accounts', 'SELECT FROM accounts', 'write'],
  ['select transfer(n) from unnest($1) as t(n)', 'SELECT FROM unnest()', 'write'],
  [
    'select count(*), max(a)::numeric(9, 2) from t where (a in (1) or lower(b) = any($1))',
    'SELECT FROM t',
    'read',
  ],
  ['select billing.convert($1)', 'SELECT convert()', 'write'],
  ['select orders.match(id) from bids', 'SELECT FROM bids', 'write'],
  ['select pg_catalog.count(*) from bids', 'SELECT FROM bids', 'read'],
  ['SELECT FOUND_ROWS()', 'SELECT found_rows()', 'read'],
  ['SHOW FULL COLUMNS FROM posts', 'SHOW', 'read'],
  ['show server_version', 'SHOW', 'session'],
  ['hunter', 'query', 'write'],
])('names %s', (sql, name, role) => {
  expect(labelOf(sql)).toMatchObject({ name, role });
});

it.each([
  [
    'update t set a = $1, b = $2, c = c + $3',
    'UPDATE t /* a /* b */ */ SET a=NULL, b=TRUE, c=c+-1.5e3; -- x',
  ],
  ['select * from t where a in (1)', 'select * from t where a in (-1, 2, null)'],
  [
    'insert into t values (1, now()) returning a',
    'insert into t values (1, now()), (default, now()) returning a',
  ],
  ['savepoint abc', 'savepoint "xyz"'],
  ['declare abc cursor for select * from t', 'declare xyz cursor for select * from t'],
])('gives one shape to %s and %s', (first, second) => {
  expect(labelOf(first)).toEqual(labelOf(second));
});

it('gives different shapes to different statements', () => {
  const shapes = ['n = n + 1', 'n = n - 1', 'n = 1', 'm = 1'].map(
    (change) => labelOf(`update t set ${change}`).shape,
  );
  expect(new Set(shapes).size).toBe(4);
});

it('ignores the content of every kind of string', async () => {
  const unit = fc.constantFrom(...'\'"`\\;#\n()', '$$', '--', '/*', ' from x ');
  await fc.assert(
    fc.property(fc.string({ unit }), (value) => {
      const escaped = value.replace(/['"\\]/g, '\\$&');
      const expected = labelOf('select 1 from t');
      for (const literal of [`'${value.replaceAll("'", "''")}'`, `E'${escaped}'`, `$q$${value}$q$`])
        expect(labelOf(`select ${literal} from t`)).toEqual(expected);
      for (const literal of [`'${escaped}'`, `"${escaped}"`, `_binary'${escaped}'`])
        expect(labelOf(`select ${literal} from \`t\``, true)).toEqual(expected);
    }),
    { numRuns: scaled(1_000) },
  );
});

it.each([
  ['/api/v1/payment_intents/pi_3Mt/getStatus?a=b', '/api/v1/payment_intents/{id}/getStatus'],
  ['http://user:hunter2@host/a/deadbeef/kQzXwPa/a%40b.c/', '/a/{id}/{id}/{id}/'],
  ['/.well-known/keys.json', '/.well-known/keys.json'],
  ['/tokens/swordfish', '/tokens/{id}'],
])('names the path %s', (path, name) => {
  expect(pathPattern(path)).toBe(name);
});

it.each([
  ['bull:{mail}:17:lock', 'bull:mail:{id}:lock'],
  ['user:alice.smith@example.com', 'user:{id}'],
  ['rate:192.0.2.1', 'rate:{id}'],
  ['job-1234', 'job-{id}'],
  ['job-fa34', 'job-{id}'],
  ['task-meta-abcdefab-1234-4abc-8def-0123456789ab', 'task-meta-{id}'],
])('names the key %s', (key, name) => {
  expect(keyPattern(key)).toBe(name);
});

it.each([
  ['with a as (insert into a values (1) returning id) insert into b select id from a', true],
  ['update a join b on a.id = b.id set b.n = 1', true],
  ['update a, b set b.n = 1', true],
  ['delete b from a join b on a.id = b.id', true],
  ['delete from a, b using a join b', true],
  ['insert into a (n) values (next_number())', true],
  ['select pg_advisory_xact_lock(1), charge(2)', true],
  ['select pg_notify($1, charge(2))', true],
  ['select pg_advisory_xact_lock(hashtext($1))', false],
  ['begin; update a set n = charge(n); commit', true],
  ['insert into public.a (m, n) values (now(), uuid()) on conflict (m) do update set n = 1', false],
  ['with j as (select id from a for update) update jobs set m = 1, n = 2', false],
  ['delete from a where id in (select id from b join c using (id)) returning m, n', false],
])('knows whether `%s` may write other tables', (sql, expected) => {
  expect(labelOf(sql).writesOthers ?? false).toBe(expected);
});
