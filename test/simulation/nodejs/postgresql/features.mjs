// Prints the result of each feature, and its duration in seconds.

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { connect, outcomeOf, valueOfQuery } from './connect.mjs';

const [a, b] = [await connect(), await connect()];
const lock = (db, id) => db.query('UPDATE accounts SET balance = 0 WHERE id = $1', [id]);

const features = {
  setting: () => valueOfQuery(a, 'SHOW work_mem'),
  password: () => outcomeOf(connect({ password: 'wrong' })),
  ssl: () => outcomeOf(connect({ ssl: true })),
  large: async () => (await valueOfQuery(a, 'SELECT $1::text', ['x'.repeat(500_000)])).length,
  sleep: () => outcomeOf(a.query('SELECT pg_sleep(200)')),
  clock: async () => Math.abs((await valueOfQuery(a, 'SELECT now()')) - Date.now()) < 1_000,
  async statementTimeout() {
    await lock(a, 0);
    await b.query("SET statement_timeout = '100s'");
    return outcomeOf(lock(b, 0));
  },
  async lockTimeout() {
    await a.query('SELECT pg_advisory_xact_lock(1)');
    return outcomeOf(b.query("SET lock_timeout = '70s'; SELECT pg_advisory_xact_lock(1)"));
  },
  async idleTimeout() {
    const idle = await connect({ idle_in_transaction_session_timeout: 80_000 });
    await idle.query('BEGIN');
    await lock(idle, 0);
    const [[error]] = await Promise.all([once(idle, 'error'), lock(a, 0)]);
    return error.code;
  },
  async deadlock() {
    await Promise.all([lock(a, 0), lock(b, 1)]);
    return (await Promise.all([lock(a, 1), lock(b, 0)].map(outcomeOf))).sort();
  },
  async skipLocked() {
    await lock(a, 0);
    return valueOfQuery(b, 'SELECT id FROM accounts ORDER BY id FOR UPDATE SKIP LOCKED');
  },
  async cancel() {
    const outcome = outcomeOf(a.query('SELECT pg_sleep(100)'));
    await sleep(3_000);
    const connection = new pg.Connection();
    connection.on('connect', () => connection.cancel(a.processID, a.secretKey));
    connection.connect(5432, 'db');
    return outcome;
  },
  async notify() {
    await a.query('LISTEN news; COMMIT');
    const sent = b.query("NOTIFY news, 'hello'; COMMIT");
    const [[message]] = await Promise.all([once(a, 'notification'), sent]);
    return [message.payload, message.processId === b.processID];
  },
  async disconnect() {
    const gone = await connect();
    await gone.query('BEGIN');
    await lock(gone, 0);
    gone.connection.stream.destroy();
    return valueOfQuery(a, 'SELECT balance FROM accounts WHERE id = 0 FOR UPDATE');
  },
  async refused() {
    await outcomeOf(connect({ replication: 'database' }));
    await outcomeOf(a.query("COPY accounts TO PROGRAM 'true'"));
    return outcomeOf(
      b.query("CREATE EXTENSION dblink; SELECT dblink_connect('host=/nonexistent')"),
    );
  },
};

for (const [name, feature] of Object.entries(features)) {
  await Promise.all([a, b].map((db) => db.query('BEGIN')));
  const start = performance.now();
  const result = await feature();
  console.log(`${name}: ${result} after ${Math.round((performance.now() - start) / 1_000)} s`);
  await Promise.all([a, b].map((db) => db.query('ROLLBACK')));
}
process.exit(0);
