// Moves money from an account in `east` to one in `west`, by two-phase commit. The decision about each
// transfer is a row in `east`. A recovery job finishes the transactions that stay prepared.

import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const BUG = process.env.TRANSFER_BUG;
const ALREADY_FINISHED = '42704';

function connect(host, options) {
  const pool = new pg.Pool({
    ...{ host, options, user: 'postgres', password: 'example', max: 20 },
    ...{ connectionTimeoutMillis: 3000, query_timeout: 5000, lock_timeout: 500 },
    idle_in_transaction_session_timeout: 8000,
  });
  const ignore = () => undefined;
  return pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
}

const [east, west] = [connect('east'), connect('west')];
const log = connect('east', BUG === 'async-decision' ? '-c synchronous_commit=off' : undefined);

/** Proposes an outcome, and returns the first one that was proposed. */
async function decide(id, outcome) {
  const { rows } = await log.query(
    'INSERT INTO decisions VALUES ($1, $2) ON CONFLICT (transfer_id) DO UPDATE SET transfer_id = $1 RETURNING outcome',
    [id, outcome],
  );
  return rows[0].outcome;
}

async function prepare(bank, id, account, amount) {
  const client = await bank.connect();
  try {
    await client.query('BEGIN');
    await client.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [
      account,
      amount,
    ]);
    await client.query('INSERT INTO entries VALUES ($1, $2)', [id, amount]);
    await client.query(`PREPARE TRANSACTION '${id}'`);
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

/** Resolves to whether the bank's transaction has ended. */
async function finish(bank, id, outcome) {
  try {
    await bank.query(`${outcome} PREPARED '${id}'`);
    return true;
  } catch (error) {
    if (error.code === ALREADY_FINISHED) return true;
    console.log(`${outcome} of ${id} failed: ${error.message}`);
    return false;
  }
}

async function retryFinish(bank, id, outcome) {
  do await sleep(1000);
  while (!(await finish(bank, id, outcome)));
}

async function finishAll(id, outcome) {
  for (const bank of [east, west]) {
    if (await finish(bank, id, outcome)) continue;
    if (BUG === 'forget-commit' && outcome === 'COMMIT')
      await log.query('DELETE FROM decisions WHERE transfer_id = $1', [id]);
    else void retryFinish(bank, id, outcome);
  }
  return outcome === 'COMMIT' ? 200 : 409;
}

async function transfer({ id, from, to, amount }) {
  if (!/^[\w-]+$/.test(id)) return 400;
  try {
    await prepare(east, id, from, -amount);
    await prepare(west, id, to, amount);
  } catch {
    return finishAll(id, 'ROLLBACK');
  }
  for (; ; await sleep(200)) {
    const ifUnknown = BUG === 'unknown-decision' ? 'ROLLBACK' : null;
    const outcome = await decide(id, 'COMMIT').catch(() => ifUnknown);
    if (outcome !== null) return finishAll(id, outcome);
  }
}

async function outcomeOfAbandoned(id) {
  if (BUG !== 'timeout-race') return decide(id, 'ROLLBACK');
  const { rows } = await log.query('SELECT outcome FROM decisions WHERE transfer_id = $1', [id]);
  return rows[0]?.outcome ?? 'ROLLBACK';
}

async function recover(bank, ageSeconds) {
  const { rows } = await bank.query(
    "SELECT gid FROM pg_prepared_xacts WHERE prepared <= now() - $1 * interval '1s'",
    [ageSeconds],
  );
  for (const { gid } of rows) {
    const outcome = await outcomeOfAbandoned(gid);
    console.log(`recovery: ${outcome} ${gid}`);
    if (!(await finish(bank, gid, outcome))) throw new Error(`${gid} is unfinished`);
  }
}

async function keepRecovering(bank) {
  for (; ; await sleep(1000)) {
    try {
      await recover(bank, BUG === 'orphan' ? 0 : 2);
      if (BUG === 'orphan') return;
    } catch (error) {
      console.log(`recovery failed: ${error.message}`);
    }
  }
}

for (const bank of [east, west]) void keepRecovering(bank);
createServer(async (request, response) => {
  response.statusCode = await json(request)
    .then(transfer)
    .catch(() => 500);
  response.end();
}).listen(3000);
process.on('SIGTERM', () => process.exit(0));
