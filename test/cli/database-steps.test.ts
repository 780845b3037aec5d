// Database steps against real servers. MySQL, MariaDB and MongoDB run in the nightly tier.

import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { InputError } from '../../src/base/errors.ts';
import { attachedSystem } from '../support/attached-system.ts';
import { createAuthority } from '../support/certificates.ts';
import { numbersTo, SERVICES, startDatabase } from '../support/database-servers.ts';
import { clusterAt, databaseStep } from '../support/database-step.ts';
import { isThere } from '../support/requirements.ts';
import { nightlyRows, nightlyTest, tier } from '../support/tiers.ts';

const UUID = '0b7e6f3c-8f0e-4c57-9a44-6d1f0c2b9e11';
const HEX = UUID.replaceAll('-', '');
const BIG = '9007199254740993';
const TEXTS = ["O'Brien", 'C:\\', '\\\' " ` $$ $& ? $1 {id} -- /* é😀\n;', '$price', ''];

const PROGRAMS = {
  postgres: 'pg_ctlcluster',
  mariadb: 'mariadb-install-db',
  mysql: 'mysqld-8',
  mongo: 'mongod',
  redis: 'redis-server',
};

function withServer(name, kind, ping, tests) {
  if (tier !== 'nightly' && ['mariadb', 'mysql', 'mongo'].includes(name)) return;
  describe.runIf(isThere(PROGRAMS[name], `${kind} steps`))(name, () => {
    let server: Awaited<ReturnType<typeof startDatabase>>;
    const read = async (
      query,
      scope = {},
      { signal = new AbortController().signal, listsPrepared = false, ...fields } = {},
    ) => {
      const step = databaseStep({ [kind]: query, ...fields }, { db: SERVICES[name] });
      return (listsPrepared ? step.prepared : step).read(clusterAt(server.address), scope, signal);
    };
    beforeAll(async () => {
      server = await startDatabase(name);
      await vi.waitFor(() => read(ping), 60_000);
    });
    afterAll(() => server?.stop());
    it('uses the password of the step', async () => {
      const login = (P) => read(ping, { $: { P } }, { password: `\${P}` });
      await expect(login('wrong')).rejects.toThrow(/denied|authentication failed|WRONGPASS/i);
      expect(await login('a b')).toHaveLength(1);
    });
    tests(read);
  });
}

function sqlTests(read) {
  it.each(TEXTS)('keeps %j as data', async (id) => {
    const sql = `SELECT /* it's {id} */ {id} AS a, '{id}' AS b, 'it''s {id}@x' AS c, -- ' {id}
      '\${V}' AS d, '{other}' AS e, 1-{n} AS f, {none} AS g`;
    expect(await read(sql, { id, n: -2, none: null, $: { V: id } })).toEqual([
      { a: id, b: id, c: `it's ${id}@x`, d: id, e: '{other}', f: 3, g: null },
    ]);
  });
  it('returns the rows of all statements', async () => {
    expect(await read('CREATE TABLE t (n int); INSERT INTO t VALUES (1), (2)')).toEqual([]);
    const sql = 'BEGIN; SELECT n FROM t; SELECT 3 AS a, 4 AS a; COMMIT';
    expect(await read(sql)).toEqual([1, 2, { a: 3, a_2: 4 }]);
  });
  it('distinguishes a syntax error from a table that may appear later', async () => {
    await expect(read('SELECT 1; SELEC 1')).rejects.toBeInstanceOf(InputError);
    await expect(read('SELECT 1; SELECT * FROM later')).rejects.not.toBeInstanceOf(InputError);
  });
}

withServer('postgres', 'sql', 'SELECT 1', (read) => {
  sqlTests(read);
  it('returns exact values', async () => {
    const sql = `SELECT ${BIG}; SELECT ARRAY[${BIG}.10]; SELECT '\\x${HEX}'::bytea; SELECT '[${BIG}, 1]'::jsonb`;
    expect(await read(sql)).toEqual([BIG, [`${BIG}.10`], UUID, [BIG, 1]]);
  });
  it.each(TEXTS)('keeps %j as data in other kinds of strings', async (id) => {
    const sql = `DO $$ BEGIN CREATE TEMP TABLE d AS SELECT '{id}'; END $$; TABLE d; SELECT E'\\'{id}'; SELECT $q$'{id}$q$`;
    expect(await read(sql, { id })).toEqual([id, `'${id}`, `'${id}`]);
  });
  it('limits bytes', () =>
    expect(read("SELECT repeat('x', 1000000) FROM generate_series(1, 1000)")).rejects.toThrow(
      '64 MiB',
    ));
  nightlyTest('limits rows', () =>
    expect(read('SELECT generate_series(0, 1000000)')).rejects.toThrow('rows'),
  );
});

function mysqlTests(read) {
  it('lists a prepared XA transaction', async () => {
    const list = () => read('SELECT 1', {}, { listsPrepared: true });
    await read(`CREATE TABLE xa (id int); XA START '${UUID}'; INSERT INTO xa VALUES (1);
      XA END '${UUID}'; XA PREPARE '${UUID}'`);
    expect(await list()).toEqual([UUID]);
    // The server detaches the transaction once it has noticed the closed connection.
    await vi.waitFor(() => read(`XA ROLLBACK '${UUID}'`));
    expect(await list()).toEqual([]);
  });
  sqlTests(read);
  it('returns exact values', async () => {
    const sql = `CREATE TABLE v (a bigint, b decimal(30, 2), c binary(16), d bit(9), e datetime(6));
      INSERT INTO v VALUES (${BIG}, ${BIG}.10, x'${HEX}', 257, '2020-01-02 03:04:05.000006'); SELECT * FROM v`;
    expect(await read(sql)).toEqual([
      { a: BIG, b: `${BIG}.10`, c: UUID, d: 257, e: '2020-01-02 03:04:05.000006' },
    ]);
  });
  it('limits bytes and rows', async () => {
    await expect(read(`SELECT repeat('x', 1000000) FROM ${numbersTo(1_000)}`)).rejects.toThrow(
      '64 MiB',
    );
    await expect(read(`SELECT 1 FROM ${numbersTo(1_000)}, ${numbersTo(2_000)}`)).rejects.toThrow(
      'rows',
    );
  });
  it('rejects if the connection breaks during a query', () =>
    expect(read('SELECT 1; KILL CONNECTION_ID(); SELECT 2')).rejects.toThrow());
}

withServer('mariadb', 'sql', 'SELECT 1', mysqlTests);
withServer('mysql', 'sql', 'SELECT 1', (read) => {
  mysqlTests(read);
  it('returns exact values of the JSON type', async () => {
    expect(await read(`SELECT CAST('[${BIG}, "é"]' AS JSON)`)).toEqual([[BIG, 'é']]);
  });
});

withServer('redis', 'redis', 'PING', (read) => {
  it.each(TEXTS)('keeps %j as one argument', async (id) => {
    const rows = await read(`DEL l\nRPUSH l {id} '{id}' "{id} @x" {"a":1}\nLRANGE l 0 -1`, { id });
    expect(rows).toEqual([id, id, `${id} @x`, '{"a":1}']);
  });
  it('returns exact values, and no row for nil', async () => {
    expect(await read(`MULTI\nINCRBY big ${BIG}\nINCR small\nEXEC`)).toEqual([BIG, 1]);
    expect(await read(['GET', 'big'], {}, { database: 1 })).toEqual([]);
    expect(await read('HSET h a 1\nhgetall h')).toEqual(['a', '1']);
    expect(await read('HSCAN h 0')).toEqual(['a', '1']);
  });
  it('takes one command for noRows, whose nils are not rows', async () => {
    expect(await read('MGET no none', {}, { noRows: 'always' })).toEqual([]);
    await expect(read('GET a\nGET b', {}, { noRows: 'always' })).rejects.toThrow('the last reply');
  });
  it('follows a cursor to its end', async () => {
    await read(['EVAL', "for i = 1, 2500 do redis.call('SET', 'k:' .. i, i) end", 0]);
    expect(await read('SCAN 0 MATCH {p}:*', { p: 'k' })).toHaveLength(2_500);
    expect(await read('SCAN 0 MATCH {p}:*', { p: '*' })).toEqual([]);
  });
  it('reports errors, also inside a transaction', async () => {
    await expect(read('GETT a')).rejects.toBeInstanceOf(InputError);
    await expect(read('MULTI\nSET s x\nINCR s\nEXEC')).rejects.toThrow('not an integer');
  });
  it('limits bytes', () =>
    expect(read('SETRANGE x 70000000 x\nGETDEL x')).rejects.toThrow('64 MiB'));
  it('closes the connection of an aborted command', async () => {
    const control = new AbortController();
    const result = read('BLPOP never 0', {}, { signal: control.signal }).catch((error) => error);
    const info = async () => (await read('INFO clients'))[0];
    await expect.poll(info).toContain('blocked_clients:1');
    control.abort('stop');
    expect(await result).toBe('stop');
    await expect.poll(info).toContain('blocked_clients:0');
  });
});

withServer('mongo', 'mongo', { ping: 1 }, (read) => {
  it.each(TEXTS)('keeps %j as data', async (id) => {
    const insert = { insert: 'texts', documents: [{ id: '{id}', price: 1 }] };
    const pipeline = [
      { $match: { id: { $eq: '{id}', $regex: '^{id}$' } } },
      { $project: { _id: 0, a: '$id', b: '{id}@x' } },
    ];
    expect(await read([insert, { aggregate: 'texts', pipeline }], { id })).toEqual([
      { a: id, b: `${id}@x` },
    ]);
  });
  it('returns exact values', async () => {
    const [_id, d] = [HEX.slice(0, 24), '2020-01-02T03:04:05.006Z'];
    const typed = {
      _id: { $oid: '{_id}' },
      a: { $numberLong: BIG },
      b: { $numberDecimal: `${BIG}.10` },
      c: { $uuid: UUID },
      d: { $date: d },
    };
    const insert = () => read({ insert: 'v', documents: [typed] }, { _id });
    await insert();
    expect(await read({ find: 'v' })).toEqual([{ _id, a: BIG, b: `${BIG}.10`, c: UUID, d }]);
    await expect(insert()).rejects.toThrow('duplicate key');
  });
  it('follows a cursor to its end, and returns a single field as the row', async () => {
    const numbers = Array.from({ length: 250 }, (_, n) => n);
    await read({ insert: 'n', documents: numbers.map((n) => ({ a: { n } })) });
    expect(await read({ find: 'n', projection: { 'a.n': 1 } })).toEqual(numbers);
    expect(await read({ distinct: 'n', key: 'a.n' })).toEqual(numbers);
    expect(await read({ count: 'n' })).toEqual([250]);
    expect(
      await read({ aggregate: 'n', pipeline: [{ $group: { _id: null, n: { $sum: 1 } } }] }),
    ).toEqual([250]);
    const pipeline = [{ $project: { x: 'x'.repeat(500_000) } }];
    await expect(read({ aggregate: 'n', pipeline })).rejects.toThrow('64 MiB');
  });
  it('does not let a missing collection satisfy noRows', async () => {
    const observe = () => read({ find: 'later' }, {}, { noRows: 'always' });
    await expect(observe()).rejects.toThrow('no collection later');
    await read({ create: 'later' });
    expect(await observe()).toEqual([]);
  });
  it('rejects a misspelt command', () =>
    expect(read({ fnd: 'n' })).rejects.toBeInstanceOf(InputError));
});

const SECURED = [
  ['postgres', 'postgres://shop:a%20b@HOST/shop?sslmode=require', { sql: 'SELECT 1' }],
  ['redis', 'rediss://:a%20b@HOST', { redis: 'PING' }],
  ...nightlyRows(
    ['mariadb', 'mysql://shop:a%20b@HOST/shop?ssl-mode=REQUIRED', { sql: 'SELECT 1' }],
    ['mongo', 'mongodb://root:a%20b@HOST/shop?tls=true&authSource=admin', { mongo: { ping: 1 } }],
  ),
];

for (const [name, url, query] of SECURED) {
  describe.runIf(isThere(PROGRAMS[name], 'steps with TLS'))(`${name} with TLS`, () => {
    const { ca, issue } = createAuthority();
    const tls = { ca, ...issue() };
    const otherCa = createAuthority('Other CA').ca;
    let server: Awaited<ReturnType<typeof startDatabase>>;
    const attach = (fields) => {
      const { host, port } = server.address;
      const step = { ...query, url: url.replace('HOST', `${host}:${port}`), tls, ...fields };
      const rules = { actions: { ping: step }, checks: { none: { noRows: 'always', ...step } } };
      return attachedSystem([port], { setup: [step, step], ...rules });
    };
    beforeAll(async () => {
      server = await startDatabase(name, { ca, ...issue() });
    });
    afterAll(() => server?.stop());
    it.each([
      [tls, []],
      [{ ...tls, ca: otherCa, verify: false }, ['tls-unverified']],
    ])('connects, and warns if it checks no certificate (%#)', async (tls, expected) => {
      const { setUp, errors, warnings } = await attach({ tls });
      await setUp();
      expect([errors, [...warnings]]).toEqual([[], expected]);
    });
    it.each([
      ['not signed by a trusted CA', { tls: { ...tls, ca: otherCa } }],
      ['is for another host', { tls: { ...tls, serverName: 'other.test' } }],
      ['refused the login', { password: 'wrong' }],
    ])('ends the run: %s', async (cause, fields) => {
      const { setUp, errors } = await attach(fields);
      await setUp();
      expect(errors).toEqual([expect.stringContaining(cause)]);
    });
  });
}
