// Once a second, commits an increment, prints the balance, and holds an uncommitted change.

import { setTimeout as sleep } from 'node:timers/promises';
import { connect, outcomeOf, valueOfQuery } from './connect.mjs';

const INCREMENT = 'UPDATE accounts SET balance = balance + 1 WHERE id = 0 RETURNING balance';

async function count() {
  const db = await connect();
  console.log(await valueOfQuery(db, INCREMENT));
  await db.query('BEGIN; UPDATE accounts SET balance = 0');
  await sleep(1_000);
  await db.end();
}

for (;;) await outcomeOf(count());
