// One route for each class of damage that a footprint sweep finds, and some that are correct.

import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'postgres', password: 'example' });
pool.on('error', () => undefined).on('connect', (client) => client.on('error', () => undefined));
const insert = (table, name, client = pool) =>
  client.query(`INSERT INTO ${table} (name) VALUES ($1)`, [name]);
const has = async (table, name) =>
  (await pool.query(`SELECT FROM ${table} WHERE name = $1`, [name])).rowCount > 0;
const upsert = (name) => pool.query('INSERT INTO users VALUES ($1) ON CONFLICT DO NOTHING', [name]);
const sign = () => pool.query("UPDATE posts SET author = 'ann' WHERE author IS NULL");
const locked = new Set();
const received = new Set();
let pausedUntil = 0;
let isDown = false;
let visits = 0;

const routes = {
  async atomic(name) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      await insert('users', name, client);
      await insert('profiles', name, client);
      await client.query('COMMIT');
      client.release();
    } catch (error) {
      client.release(true);
      throw error;
    }
  },
  async logged(name) {
    await insert('users', name);
    await insert('audit', name).catch(() => undefined);
  },
  async torn(name) {
    await insert('users', name);
    await insert('profiles', name);
  },
  repeated: (name) => insert('notes', name).catch(() => insert('notes', name)),
  // Repeats its write after a timeout of 10 s, which is also the usual timeout of Ordeal's client.
  async impatient(name) {
    if (!(await Promise.race([insert('notes', name), sleep(10_000)]))) await insert('notes', name);
  },
  crashing: (name) => insert('events', name).catch(() => process.exit(1)),
  swallowed: (name) => insert('notes', name).catch(() => undefined),
  racy: async (name) => ((await has('notes', name)) ? 409 : insert('notes', name)),
  async orphan(name) {
    await insert('posts', name);
    await pool.query("UPDATE posts SET author = 'ann' WHERE id = (SELECT max(id) FROM posts)");
  },
  async posts() {
    return (await pool.query('SELECT author FROM posts')).rows.map(({ author }) => author.length);
  },
  async locking(name) {
    locked.add(name);
    await insert('notes', name);
    locked.delete(name);
  },
  async unlocked(name) {
    while (locked.has(name)) await sleep(1_000);
  },
  async leaky(name) {
    const client = await pool.connect();
    await client.query('BEGIN');
    await insert('notes', name, client);
    await client.query('COMMIT');
    client.release();
  },
  unawaited: (name) => void insert('events', name).catch(() => undefined),
  search: async (name) => JSON.stringify({ found: await has('users', name) }),
  expired: () => '<form>Please log in</form>',
  postponed(name) {
    sleep(600).then(() => insert('audit', name).catch(() => undefined));
    return '{"ok":true}';
  },
  accepted(name) {
    sleep(50).then(() => routes.unawaited(name));
    return 202;
  },
  lingering(name) {
    routes.accepted(name);
    // This would overlap the next request, but belongs to no footprint.
    sleep(450).then(() => pool.query('UPDATE totals SET n = n + 1').catch(() => undefined));
    return 202;
  },
  async queued(name) {
    await insert('users', name);
    sleep(100).then(() => insert('profiles', name).catch(() => undefined));
    return 202;
  },
  async joined(name) {
    const both = `WITH own AS (INSERT INTO users VALUES ($1) ON CONFLICT DO NOTHING)
      INSERT INTO notes (name) VALUES ($1)`;
    await pool.query(both, [name]).catch(() => pool.query(both, [name]));
  },
  async once(name) {
    if (!received.has(name) && received.add(name).size === 5) await insert('audit', name);
    await insert('users', name);
  },
  async metered(name) {
    await insert('users', name);
    if (++visits > 2) await insert('profiles', name);
  },
  async batched(name) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      await client.query(`INSERT INTO users VALUES (${client.escapeLiteral(name)}); COMMIT`);
    } finally {
      client.release(true);
    }
  },
  schedule: () => void setInterval(() => sign().catch(() => undefined), 2_000),
  async shared(name) {
    await insert('posts', name);
    await sign().catch(() => insert('posts', name).then(sign));
  },
  async pausing(name) {
    if (Date.now() < pausedUntil) throw new Error('paused');
    if (received.has(name)) return;
    received.add(name);
    await insert('notes', name).catch((error) => {
      pausedUntil = Date.now() + 2_000;
      throw error;
    });
  },
  async deferred(name) {
    if (isDown) throw new Error('down');
    await upsert(name).catch(() => void sleep(1_000, name).then(upsert));
  },
  fragile: (name) =>
    insert('events', name).catch((error) => {
      isDown = true;
      throw error;
    }),
};

const tables = ['profiles', 'audit', 'notes', 'posts', 'events'];
const schema = [
  'CREATE TABLE IF NOT EXISTS users (name text PRIMARY KEY)',
  'CREATE TABLE IF NOT EXISTS totals (id int PRIMARY KEY, n int)',
  'INSERT INTO totals VALUES (1, 0) ON CONFLICT DO NOTHING',
  ...tables.map(
    (table) =>
      `CREATE TABLE IF NOT EXISTS ${table} (id serial PRIMARY KEY, name text, author text)`,
  ),
];
while (!(await pool.query(schema.join(';')).catch(() => null))) await sleep(200);

createServer(async (request, response) => {
  const [, route, name] = request.url.split('/');
  try {
    const result = await routes[route](name);
    if (typeof result === 'string') response.end(result);
    else response.writeHead(typeof result === 'number' ? result : 201).end();
  } catch (error) {
    response.writeHead(error.code === '23505' ? 409 : 500).end();
  }
}).listen(3000);
