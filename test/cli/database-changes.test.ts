// Reads changed rows from real servers. MySQL, MariaDB and MongoDB run in the nightly tier.

import { MongoClient } from 'mongodb';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { describe, expect, it, vi } from 'vitest';
import { InputError } from '../../src/base/errors.ts';
import { changeSourceOf, withChangeReader } from '../support/change-reader.ts';
import { numbersTo, SERVICES } from '../support/database-servers.ts';
import { clusterAt } from '../support/database-step.ts';
import { isThere } from '../support/requirements.ts';
import { tier } from '../support/tiers.ts';

const LOGIN = { user: 'shop', password: 'a b', database: 'shop' };
const BIG = '9007199254740993';

function basicTests(db, sql) {
  it('reports the net committed changes of the named tables', async () => {
    await sql(`CREATE TABLE Items (id int PRIMARY KEY, t int); CREATE TABLE bag_2031 (n int);
      CREATE TABLE jobs (n int); INSERT INTO Items VALUES (1, 1), (2, 2); INSERT INTO bag_2031 VALUES (1)`);
    const watch = await db.watch(
      'BEGIN; UPDATE items',
      'INSERT INTO bag_{id}',
      'SELECT get_lock()',
    );
    await sql(
      `BEGIN; UPDATE Items SET t = 2; INSERT INTO bag_2031 VALUES (1), (1); INSERT INTO jobs VALUES (1)`,
    );
    expect([watch.obstacle, await watch.changes()]).toEqual([null, []]);
    await sql('COMMIT');
    expect((await watch.effects()).join()).toMatch(/^\+bag_2031,\+bag_2031,~items$/i);
    const all = await db.watch('CALL work');
    await sql('DELETE FROM jobs');
    expect(await all.changes()).toEqual([{ table: 'jobs', before: { n: 1 }, after: null }]);
  });
  it('watches all tables if the name of a call was cut', async () => {
    await sql('CREATE TABLE one (n int); CREATE TABLE cut (n int)');
    const watch = await db.watch(`${'UPDATE one; '.repeat(9)}BEGIN; BEGIN`);
    await sql('INSERT INTO cut VALUES (1)');
    expect(await watch.effects()).toEqual(['+cut']);
  });
  it('follows views, and cascades only where rows may be deleted', async () => {
    await sql(`CREATE TABLE a (id int PRIMARY KEY); CREATE VIEW v AS SELECT * FROM a;
      CREATE TABLE b (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES a (id) ON DELETE CASCADE);
      CREATE TABLE c (id int, FOREIGN KEY (id) REFERENCES b (id) ON DELETE CASCADE)`);
    const insert = await db.watch('INSERT INTO a');
    await sql('INSERT INTO a VALUES (1); INSERT INTO b VALUES (1); INSERT INTO c VALUES (1)');
    expect(await insert.effects()).toEqual(['+a']);
    const watch = await db.watch('DELETE FROM v');
    await sql('DELETE FROM v');
    expect(await watch.effects()).toEqual(['-a', '-b', '-c']);
  });
  it('reports an obstacle for a missing table and for a schema change', async () => {
    expect((await db.watch('UPDATE later')).obstacle).toContain('no permanent table');
    await sql('CREATE TABLE later (n int)');
    expect((await db.watch('UPDATE later')).obstacle).toBeNull();
    expect((await db.watch('DROP TABLE later')).obstacle).toContain('changes the schema');
  });
}

function serverTests(db, sql, { image, numbers, rowsRead, disconnect }) {
  it('reads a large table from a log, without waiting for an open transaction', async () => {
    await sql(
      `CREATE TABLE big (id int PRIMARY KEY, n int); INSERT INTO big SELECT seq, 0 FROM ${numbers}`,
    );
    await sql('BEGIN; UPDATE big SET n = 1 WHERE id = 1');
    expect((await db.watch('UPDATE big')).obstacle).toContain('could not add its trigger');
    await sql('ROLLBACK');
    const start = await rowsRead();
    await db.watch('UPDATE big');
    await sql('DELETE FROM big WHERE id = 9');
    await sql('BEGIN; UPDATE big SET n = 1 WHERE id = 1');
    const watch = await db.watch('UPDATE big');
    expect([watch.obstacle, await watch.changes()]).toEqual([null, []]);
    await sql(
      `UPDATE big SET n = 2 WHERE id = 1; INSERT INTO big VALUES (0, 0); DELETE FROM big WHERE id = 0; COMMIT`,
    );
    expect(await watch.changes()).toEqual([
      { table: 'big', before: { id: 1, n: 0 }, after: { id: 1, n: 2 } },
    ]);
    expect(await watch.keys()).toEqual(['[1]']);
    expect((await rowsRead()) - start).toSatisfy((rows) => rows > 500 && rows < 1_000);
    expect((await db.watch('TRUNCATE big')).obstacle).toContain('TRUNCATE');
  });
  it('continues a watch after losing its connection', async () => {
    await sql('CREATE TABLE kept (n int)');
    const watch = await db.watch('INSERT INTO kept');
    await disconnect();
    await sql('INSERT INTO kept VALUES (1)');
    expect(await watch.effects()).toEqual(['+kept']);
  });
  it('reports a refused login as an input error', async () => {
    db.reader = changeSourceOf({ db: { image } }).open();
    await expect(db.watch('UPDATE a')).rejects.toBeInstanceOf(InputError);
  });
}

describe.runIf(isThere('pg_ctlcluster', 'changes in PostgreSQL'))('postgres', () => {
  const connect = async (options) => {
    const client = new pg.Client({ ...LOGIN, ...options });
    await client.connect();
    return client;
  };
  const db = withChangeReader('postgres', connect);
  const sql = (text) => db.app.query(text);
  const disconnect = () =>
    sql(`SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
      WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`);
  const rowsRead = async () => {
    // A session publishes its statistics when it ends.
    await disconnect();
    const { rows } = await sql(
      "SELECT seq_tup_read FROM pg_stat_user_tables WHERE relname = 'big'",
    );
    return Number(rows[0].seq_tup_read);
  };
  basicTests(db, sql);
  serverTests(db, sql, {
    image: 'postgres',
    numbers: 'generate_series(1, 30000) seq',
    rowsRead,
    disconnect,
  });
  it.each([0, 600])(
    'follows triggers and partitions for a restricted user, with %i rows',
    async (n) => {
      await sql(`CREATE SCHEMA s; SET search_path = s; CREATE TABLE "Audit log" (n int);
      CREATE TABLE p (id serial PRIMARY KEY, n bigint, d numeric, b bytea, t timestamptz) PARTITION BY RANGE (id);
      CREATE TABLE rest PARTITION OF p DEFAULT; INSERT INTO p (n) SELECT generate_series(1, ${n});
      CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO "Audit log" VALUES (1); RETURN NULL; END';
      CREATE TRIGGER f AFTER INSERT ON rest FOR EACH ROW EXECUTE FUNCTION f();
      CREATE ROLE app${n}; GRANT ALL ON SCHEMA s TO app${n}; GRANT ALL ON p, p_id_seq, "Audit log" TO app${n}`);
      const watch = await db.watch('INSERT INTO p');
      const [, , insert, last] = await sql(`SET LOCAL ROLE app${n}; SET LOCAL timezone = -2;
      INSERT INTO p VALUES (DEFAULT, ${BIG}, 1.50, 'a', '2020-01-02 01:04:05'); SELECT lastval()::int`);
      expect([insert.rowCount, last.rows]).toEqual([1, [{ lastval: n + 1 }]]);
      expect((await watch.changes()).map(({ table, after }) => [table, after])).toEqual([
        ['Audit_log', { n: 1 }],
        ['p', { id: n + 1, n: BIG, d: 1.5, b: '\\x61', t: '2020-01-02T03:04:05+00:00' }],
      ]);
      await sql('DROP SCHEMA s CASCADE; RESET search_path');
    },
  );
  it('finds other databases, and qualifies ambiguous names', async () => {
    const other = await connect({ ...db.server.address, database: 'postgres' });
    await other.query('CREATE SCHEMA x; CREATE TABLE x.twin (n int); CREATE TABLE twin (n int)');
    const services = { one: SERVICES.postgres, two: SERVICES.postgres, cache: SERVICES.redis };
    db.reader = changeSourceOf(services).open();
    const writes = Object.keys(services).map((to) => ({ to, name: 'INSERT INTO twin' }));
    const { signal } = new AbortController();
    const watch = await db.reader.watch(clusterAt(db.server.address), writes, signal);
    await other.query('INSERT INTO x.twin VALUES (1)');
    await other.end();
    expect((await watch.changes(signal)).map(({ table }) => table)).toEqual([
      'one.x.twin',
      'two.x.twin',
    ]);
    expect(watch.ignored).toEqual(['cache']);
    expect(changeSourceOf({ cache: SERVICES.redis })).toBeNull();
  });
  it('limits the bytes of each reading, not of the connection', async () => {
    await sql("CREATE TABLE wide AS SELECT repeat('x', 1000000) FROM generate_series(1, 35)");
    expect(await (await db.watch('UPDATE wide')).changes()).toEqual([]);
  });
});

function mysqlTests(name) {
  const user = name === 'mysql' ? 'root' : 'shop';
  const db = withChangeReader(name, (address) =>
    mysql.createConnection({
      ...address,
      ...LOGIN,
      user,
      allowPublicKeyRetrieval: true,
      multipleStatements: true,
    }),
  );
  const sql = async (text) => (await db.app.query(text))[0];
  const disconnect = async () => {
    const others = `SELECT id AS id FROM information_schema.processlist
      WHERE id <> CONNECTION_ID() AND user = '${user}' LIMIT 99`;
    for (const { id } of await sql(others)) await sql(`KILL ${id}`);
    // Like a restart, this empties the cache of caching_sha2_password.
    if (name === 'mysql') await sql('FLUSH PRIVILEGES');
  };
  const counter = name === 'mysql' ? 'Innodb_rows_read' : 'Rows_read';
  const rowsRead = async () => Number((await sql(`SHOW GLOBAL STATUS LIKE '${counter}'`))[0].Value);
  basicTests(db, sql);
  serverTests(db, sql, { image: name, numbers: numbersTo(30_000), rowsRead, disconnect });
  it.each([1, 600])('follows triggers and keeps the insert id, with %i rows', async (n) => {
    await sql(`DROP TABLE IF EXISTS audit, p; CREATE TABLE audit (n int); CREATE TABLE p (id serial, n bigint,
      d decimal(5, 2), b blob, t timestamp NULL, f bit(9), s text CHARSET latin1, j json);
      INSERT INTO p (id) SELECT seq FROM ${numbersTo(n)};
      CREATE TRIGGER f AFTER INSERT ON p FOR EACH ROW INSERT INTO audit VALUES (1); SET time_zone = '-02:00'`);
    const watch = await db.watch('INSERT INTO p');
    const result = await sql(
      `INSERT INTO p VALUES (NULL, ${BIG}, 1.5, x'ff', '2020-01-02 01:04:05', 257, 'é"', '[1]')`,
    );
    expect(result).toMatchObject({ affectedRows: 1, insertId: n + 1, warningStatus: 0 });
    expect(await watch.effects()).toEqual(['+audit', '+p']);
    expect((await watch.changes()).find(({ table }) => table === 'p').after).toMatchObject({
      id: n + 1,
      n: BIG,
      d: 1.5,
      b: 'ff',
      t: '2020-01-02T03:04:05',
      f: 257,
      s: 'é"',
    });
  });
  it.each([1, 600])('reads generated, invisible and unusual columns, with %i rows', async (n) => {
    await sql(`DROP TABLE IF EXISTS odd; CREATE TABLE odd (id int PRIMARY KEY, n int DEFAULT 1, twice int AS (n * 2),
      hidden int DEFAULT 7 INVISIBLE, e enum('a', 'b') DEFAULT 'b', y year DEFAULT 2020, g point,
      u varchar(9) COLLATE utf8mb4_bin DEFAULT 'é', t time DEFAULT '01:02:03', d date DEFAULT '2020-01-02');
      INSERT INTO odd (id) SELECT seq FROM ${numbersTo(n)}`);
    const watch = await db.watch('UPDATE odd');
    await sql(`UPDATE odd SET n = 2 WHERE id = 1`);
    const same = {
      id: 1,
      hidden: 7,
      e: 'b',
      y: 2020,
      g: null,
      u: 'é',
      t: '01:02:03',
      d: '2020-01-02',
    };
    expect(await watch.changes()).toMatchObject([
      { before: { ...same, n: 1, twice: 2 }, after: { ...same, n: 2, twice: 4 } },
    ]);
  });
  if (name === 'mysql') {
    it('names the setting that a login without SUPER needs for triggers', async () => {
      await sql(`CREATE TABLE logged AS SELECT seq FROM ${numbersTo(21_000)}`);
      const environment = { MYSQL_USER: 'shop', MYSQL_PASSWORD: 'a b' };
      db.reader = changeSourceOf({ db: { image: name, environment } }).open();
      const obstacle = async () => (await db.watch('UPDATE logged')).obstacle;
      expect(await obstacle()).toContain('log_bin_trust_function_creators');
      await sql('SET GLOBAL log_bin_trust_function_creators = 1');
      expect(await obstacle()).toBeNull();
    });
  }
  it('does not rely on triggers for cascades', async () => {
    await sql(`CREATE TABLE parent (id int PRIMARY KEY); INSERT INTO parent SELECT * FROM ${numbersTo(600)};
      CREATE TABLE child (id int, FOREIGN KEY (id) REFERENCES parent (id) ON DELETE CASCADE ON UPDATE CASCADE);
      INSERT INTO child SELECT * FROM parent`);
    const update = await db.watch('UPDATE parent');
    await sql('UPDATE parent SET id = 0 WHERE id = 1');
    await expect(update.changes()).rejects.toThrow('cascading update');
    const watch = await db.watch('DELETE FROM parent');
    await sql('DELETE FROM parent WHERE id = 2');
    expect(await watch.effects()).toEqual(['-child', '-parent']);
  });
}

async function connectToMongo(name, { host, port }) {
  const login = name === 'mongo' && { auth: { username: 'root', password: 'a b' } };
  const client = new MongoClient(`mongodb://${host}:${port}`, { ...login, directConnection: true });
  const admin = (command) => client.db('admin').command(command);
  if (name === 'replicaSet') await admin({ replSetInitiate: {} });
  await vi.waitUntil(async () => (await admin({ hello: 1 })).isWritablePrimary, 60_000);
  return { client, admin, end: () => client.close() };
}

function mongoTests(name) {
  const db = withChangeReader(name, (address) => connectToMongo(name, address));
  const collection = (each) => db.app.client.db('unnamed').collection(each);
  const rowsRead = async () =>
    (await db.app.admin({ serverStatus: 1 })).metrics.queryExecutor.scannedObjects;
  it('finds a collection that the request creates, and ignores others', async () => {
    const insert = await db.watch('insert Logs_{id}', 'commitTransaction');
    const all = await db.watch('bulkWrite');
    await collection('Logs_2031').insertOne({ _id: 1, a: { b: 1 }, at: new Date(0) });
    await collection('jobs').insertOne({});
    expect(await insert.effects()).toEqual(['+Logs_2031']);
    expect(await all.effects()).toEqual(['+Logs_2031', '+jobs']);
    const update = await db.watch('update Logs_{id}');
    await collection('Logs_2031').updateOne({}, { $inc: { 'a.b': 1 } });
    const row = (b) => ({ _id: 1, a: { b }, at: '1970-01-01T00:00:00.000Z' });
    expect(await update.changes()).toEqual([{ table: 'Logs_2031', before: row(1), after: row(2) }]);
  });
  it('does not scan a large collection, or else reports an obstacle', async () => {
    const big = collection('big');
    const { insertedIds } = await big.insertMany(Array.from({ length: 30_000 }, () => ({ n: 0 })));
    const start = await rowsRead();
    const insert = await db.watch('insert big');
    await big.insertOne({ _id: -1 });
    expect([insert.obstacle, await insert.effects()]).toEqual([null, ['+big']]);
    expect((await rowsRead()) - start).toSatisfy((rows) => rows > 500 && rows < 2_000);
    const watch = await db.watch('update big', 'delete big');
    if (name === 'mongo') return expect(watch.obstacle).toContain('replica set');
    const session = db.app.client.startSession();
    await session.withTransaction(async () => {
      await big.updateOne({ _id: insertedIds[0] }, { $inc: { n: 2 } }, { session });
      expect(await watch.changes()).toEqual([]);
    });
    await big.deleteOne({ _id: -1 });
    expect(await watch.changes()).toMatchObject([
      { after: null },
      { before: { n: 0 }, after: { n: 2 } },
    ]);
  });
}

if (tier === 'nightly') {
  describe.runIf(isThere('mariadb-install-db', 'changes in MariaDB'))('mariadb', () =>
    mysqlTests('mariadb'),
  );
  describe.runIf(isThere('mysqld-8', 'changes in MySQL'))('mysql', () => mysqlTests('mysql'));
  describe.runIf(isThere('mongod', 'changes in MongoDB')).each(['mongo', 'replicaSet'])(
    '%s',
    mongoTests,
  );
}
