// Concurrent read-then-write transfers between four accounts, at two isolation levels.

import { connect, outcomeOf, valueOfQuery } from './connect.mjs';

const clients = await Promise.all([1, 2, 3, 4].map(() => connect()));
const below = (bound) => Math.floor(Math.random() * bound);

async function add(db, id, amount) {
  const balance = await valueOfQuery(db, 'SELECT balance FROM accounts WHERE id = $1', [id]);
  await db.query('UPDATE accounts SET balance = $2 WHERE id = $1', [id, balance + amount]);
}

async function transfer(db, level) {
  const amount = 1 + below(1_000);
  await db.query(`BEGIN ISOLATION LEVEL ${level}`);
  await add(db, below(4), -amount);
  await add(db, below(4), amount);
  await db.query('COMMIT');
}

for (const level of ['READ COMMITTED', 'SERIALIZABLE']) {
  await clients[0].query('UPDATE accounts SET balance = 100');
  const outcomes = [];
  const work = async (db) => {
    for (let count = 0; count < 10; count++) {
      outcomes.push(await outcomeOf(transfer(db, level)));
      if (outcomes.at(-1) !== 'ok') await db.query('ROLLBACK');
    }
  };
  await Promise.all(clients.map(work));
  const { rows } = await clients[0].query(`SELECT sum(balance)::int AS total, now()::text, random(),
    gen_random_uuid() AS uuid, pg_backend_pid(), txid_current() FROM accounts`);
  console.log(JSON.stringify({ ...rows[0], outcomes, key: clients[0].secretKey }));
}
process.exit(0);
