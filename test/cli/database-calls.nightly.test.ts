// Decodes and fails the calls of real clients to MySQL 8 and MongoDB.

import { execa } from 'execa';
import { MongoClient } from 'mongodb';
import mysql from 'mysql2/promise';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { withChangeReader } from '../support/change-reader.ts';
import { isThere } from '../support/requirements.ts';
import { tappedProxy } from '../support/tapped-proxy.ts';

const LOGIN = {
  host: '127.0.0.1',
  user: 'shop',
  password: 'a b',
  database: 'shop',
  allowPublicKeyRetrieval: true,
};
const fail = (call) => call.fail();

describe.runIf(['mysqld-8', 'mysql-8'].every((each) => isThere(each, 'MySQL')))('mysql', () => {
  const db = withChangeReader('mysql', ({ port }) =>
    mysql.createConnection({ ...LOGIN, port, user: 'root', multipleStatements: true }),
  );
  /** Like a restart, FLUSH PRIVILEGES empties the cache of caching_sha2_password. */
  const open = async () => {
    await db.app.query('DROP TABLE IF EXISTS t; CREATE TABLE t (n int); FLUSH PRIVILEGES');
    return await tappedProxy(db.server.address.port);
  };
  const cli = ({ port }, input, ...flags) =>
    execa({ input, reject: false, env: { MYSQL_PWD: LOGIN.password } })`mysql-8 --no-defaults
      -h ${LOGIN.host} -P ${port} -u shop --skip-column-names --force --skip-reconnect ${flags} shop`;

  it.each(['PREFERRED', 'REQUIRED'])(
    'decodes a first and a cached login with TLS %s',
    async (mode) => {
      const proxy = await open();
      for (const login of ['first', 'cached']) {
        const { stderr } = await cli(proxy, 'SELECT n FROM t', `--ssl-mode=${mode}`);
        expect([stderr, proxy.calls.splice(0)], login).toEqual(['', ['SELECT FROM t: empty']]);
      }
      expect(proxy.tlsRefusals).toEqual([]);
    },
  );

  it('fails a statement with query attributes, and a commit', async () => {
    const proxy = await open();
    proxy.faults.set('INSERT INTO t', fail).set('COMMIT', fail);
    const script = `query_attributes trace 17\nINSERT INTO t VALUES (1);
      BEGIN; INSERT INTO t VALUES (2); COMMIT; INSERT INTO t VALUES (4); SELECT SUM(n) FROM t;`;
    const { stdout, stderr } = await cli(proxy, script);
    expect([stdout, stderr.match(/ERROR \d+/g)]).toEqual(['4', ['ERROR 1205', 'ERROR 1317']]);
  });

  it.each(['reset', 'close'])('breaks a decrypted connection with %s', async (method) => {
    const proxy = await open();
    proxy.faults.set('INSERT INTO t', (call) => call.send(true, () => call[method]()));
    expect((await cli(proxy, 'INSERT INTO t VALUES (1)')).stderr).toContain('Lost connection');
    const { stdout } = await cli(proxy, "SELECT REPEAT('x', 5000000) FROM t");
    expect(stdout.length).toBe(5_000_000);
  });

  it('passes on the error for a wrong password', async () => {
    expect((await cli(await open(), '', '--password=wrong')).stderr).toContain('Access denied');
  });

  it.each([undefined, { rejectUnauthorized: false }])(
    'fails a prepared statement with ssl %j',
    async (ssl) => {
      const { port, faults, calls } = await open();
      const client = await mysql.createConnection({ ...LOGIN, port, ssl });
      const insert = (n) => client.execute('INSERT INTO t VALUES (?)', [n]);
      faults.set('INSERT INTO t', fail);
      await expect(insert(1)).rejects.toMatchObject({ errno: 1205 });
      await insert(2);
      await client.changeUser({ user: 'root' });
      expect((await client.execute('SELECT n FROM t LIMIT 9'))[0]).toEqual([{ n: 2 }]);
      await client.end();
      expect(calls).toEqual(['INSERT INTO t: ok', 'SELECT FROM t: ok']);
    },
  );
});

describe.runIf(isThere('mongod', "MongoDB's Stable API"))('mongodb', () => {
  const clientAt = (port, api = {}) =>
    new MongoClient(`mongodb://127.0.0.1:${port}`, {
      directConnection: true,
      serverApi: { version: '1', ...api },
    });
  const db = withChangeReader('replicaSet', async ({ port }) => {
    const client = clientAt(port);
    const admin = (command) => client.db('admin').command(command);
    await admin({ replSetInitiate: {} });
    await vi.waitUntil(async () => (await admin({ hello: 1 })).isWritablePrimary, 60_000);
    const orders = await client.db('shop').createCollection('orders');
    return { admin, orders, end: () => client.close() };
  });
  const refuseAbort = () =>
    db.app.admin({
      configureFailPoint: 'failCommand',
      mode: { times: 1 },
      data: { failCommands: ['abortTransaction'], errorCode: 8 },
    });

  /** Inserts twice and commits, ignoring errors. Returns each outcome, and the number of rows. */
  async function transact({ port }, beforeStep, api = {}) {
    await db.app.orders.deleteMany({});
    const client = clientAt(port, api);
    const session = client.startSession();
    const insert = () => client.db('shop').collection('orders').insertOne({}, { session });
    const outcomes = [];
    session.startTransaction();
    for (const step of [insert, insert, () => session.commitTransaction()]) {
      beforeStep(outcomes.length);
      outcomes.push(
        await step().then(
          () => 'ok',
          (error) => error.codeName,
        ),
      );
    }
    await client.close();
    return [...outcomes, await db.app.orders.countDocuments()];
  }

  describe.each([{}, { strict: true, deprecationErrors: true }])('with %j', (api) => {
    it.each([
      [0, 'insert orders', ['WriteConflict', 'NoSuchTransaction', 'NoSuchTransaction']],
      [1, 'insert orders', ['ok', 'WriteConflict', 'NoSuchTransaction']],
      [2, 'commitTransaction', ['ok', 'ok', 'NoSuchTransaction']],
    ])('commits nothing after an error at step %i', async (failed, name, outcomes) => {
      const proxy = await tappedProxy(db.server.address.port);
      const arm = (step) => step === failed && proxy.faults.set(name, fail);
      expect(await transact(proxy, arm, api)).toEqual([...outcomes, 0]);
    });
  });

  it('commits everything if the abort is refused, and reports that', async () => {
    const [proxy, onRefusal] = [await tappedProxy(db.server.address.port), vi.fn()];
    await refuseAbort();
    const arm = (step) =>
      step === 1 && proxy.faults.set('insert orders', (call) => call.fail('transient', onRefusal));
    expect(await transact(proxy, arm)).toEqual(['ok', 'ok', 'ok', 2]);
    expect(onRefusal).toHaveBeenCalledOnce();
  });

  it('counts no hit of a random read-only fault if the abort is refused', async () => {
    const proxy = await tappedProxy(db.server.address.port, { isGated: false });
    const fault = { percent: 100, effect: { type: 'read-only' } };
    await refuseAbort();
    const arm = (step) => step === 1 && proxy.exchanges.set([fault]);
    expect(await transact(proxy, arm)).toEqual(['ok', 'ok', 'ok', 2]);
    expect(proxy.exchanges.counts(fault)).toMatchObject({ seen: 1, hit: 0 });
  });

  it('reads changes from a server that requires an API version', async () => {
    await db.app.orders.insertMany(Array.from({ length: 600 }, () => ({ n: 0 })));
    await db.app.admin({ setParameter: 1, requireApiVersion: true });
    onTestFinished(() => db.app.admin({ setParameter: 1, requireApiVersion: false }));
    const watch = await db.watch('update orders');
    await db.app.orders.updateOne({ n: 0 }, { $set: { n: 1 } });
    expect([watch.obstacle, await watch.effects()]).toEqual([null, ['~orders']]);
  });
});
