// Routes that lose money or show old data after a fault, each beside a correct version.

import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import pg from 'pg';

const ignore = () => undefined;
const cache = new Redis({ host: 'cache' }).on('error', ignore);
const pool = new pg.Pool({ host: 'db', user: 'postgres', password: 'example' });
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));

async function transfer(name, db) {
  await db.query('UPDATE accounts SET balance = balance - 30 WHERE name = $1', [name]);
  await db.query('UPDATE accounts SET balance = 30 + balance WHERE name = $1', ['shop']);
}

async function gift(name, headers) {
  const charge = async () => {
    const request = { method: 'POST', headers, body: JSON.stringify({ userId: name, amount: 30 }) };
    if (!(await fetch('http://bank:4000/charges', request)).ok) throw new Error('refused');
  };
  await charge().catch(charge);
  await pool.query('INSERT INTO gifts (name) VALUES ($1)', [name]);
}

async function reset(name, onCacheError) {
  await pool.query('UPDATE accounts SET balance = 25 WHERE name = $1', [name]);
  await cache.del(`balance:${name}`).catch(onCacheError);
}

const add = (name, amount) =>
  pool.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [name, amount]);

/** A fee follows each withdrawal. `onError` handles a debit whose outcome is unknown. */
async function withdraw(name, onError) {
  const debit = () =>
    pool.query('UPDATE accounts SET balance = balance - 30 WHERE name = $1', [name]);
  await debit().catch(() => onError(debit));
  setTimeout(() => add(name, -2).catch(ignore), 2_000);
}

/** Debits again, and later refunds that if the first debit was stored too. */
async function debitAndReconcile(name, debit, refund) {
  await debit();
  const { rows } = await pool.query('SELECT balance FROM accounts WHERE name = $1', [name]);
  if (rows[0].balance < 70) setTimeout(() => add(name, refund).catch(ignore), 4_000);
}

const routes = {
  open: (name) => pool.query('INSERT INTO accounts VALUES ($1, 100)', [name]).then(ignore),
  async balance(name) {
    const cached = await cache.get(`balance:${name}`);
    if (cached !== null) return JSON.parse(cached);
    const { rows } = await pool.query('SELECT balance FROM accounts WHERE name = $1', [name]);
    await cache.set(`balance:${name}`, JSON.stringify(rows[0]));
    return rows[0];
  },
  // Both a page and a button create the account if it is missing.
  ensure: (name) =>
    pool.query('INSERT INTO accounts VALUES ($1, 0) ON CONFLICT DO NOTHING', [name]).then(ignore),
  // Its calls depend on whether a read has filled the cache.
  'checked-reset': (name) => routes.balance(name).then(() => reset(name)),
  transfer: (name) => transfer(name, pool),
  async 'atomic-transfer'(name) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      await transfer(name, client);
      await client.query('COMMIT');
      client.release();
    } catch (error) {
      client.release(true);
      throw error;
    }
  },
  withdraw: (name) => withdraw(name, (debit) => debit()),
  'checked-withdraw': (name) =>
    withdraw(name, () =>
      pool.query('UPDATE accounts SET balance = 70 WHERE name = $1 AND balance = 100', [name]),
    ),
  'refunded-withdraw': (name) => withdraw(name, (debit) => debitAndReconcile(name, debit, 30)),
  'generous-withdraw': (name) => withdraw(name, (debit) => debitAndReconcile(name, debit, 45)),
  work: () => void setInterval(() => pool.query('DELETE FROM gifts').catch(ignore), 5_000),
  enqueue: (name) => pool.query('INSERT INTO gifts (name) VALUES ($1)', [name]).then(ignore),
  gift: (name) => gift(name, {}),
  'keyed-gift': (name) => gift(name, { 'Idempotency-Key': randomUUID() }),
  reset: (name) => reset(name, ignore),
  'strict-reset': (name) => reset(name),
};

const schema = `CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, balance int);
  CREATE TABLE IF NOT EXISTS gifts (id serial PRIMARY KEY, name text);
  INSERT INTO accounts VALUES ('shop', 0) ON CONFLICT DO NOTHING`;
while (!(await pool.query(schema).catch(ignore))) await sleep(200);

createServer(async (request, response) => {
  const [, route, name] = request.url.split('/');
  try {
    response.end(JSON.stringify((await routes[route](name)) ?? { done: true }));
  } catch {
    response.writeHead(500).end();
  }
}).listen(3000);
