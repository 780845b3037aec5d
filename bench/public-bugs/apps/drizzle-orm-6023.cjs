const { sql } = require('drizzle-orm');
const { drizzle } = require('drizzle-orm/node-postgres');
const { Pool } = require('pg');
const serve = require('./serve.cjs');

const pool = new Pool({
  host: 'db',
  user: 'postgres',
  password: 'pw',
  connectionTimeoutMillis: 2000,
});
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));
const db = drizzle({ client: pool });

serve((id) =>
  db.transaction(async (tx) => {
    await tx.execute(sql`INSERT INTO orders VALUES (${id})`);
    await tx.execute(sql`INSERT INTO lines VALUES (${id})`);
  }),
);
