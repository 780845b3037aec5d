// The holder opens idle sessions. The watcher prints their age in seconds, and how many of them
// PostgreSQL and Redis still have.

import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import pg from 'pg';

await sleep(1_000);
const redis = new Redis({ host: 'redis' });
const pool = new pg.Pool({ host: 'postgres', user: 'postgres' });
if (process.env.ID === 'holder') {
  await redis.subscribe('alive');
  await (await pool.connect()).query('SELECT pg_advisory_lock(1)');
  await (await pool.connect()).query('SET tcp_user_timeout = 8000; SELECT pg_advisory_lock(2)');
} else {
  await sleep(1_000);
  for (const seconds of [3, 5, 7, 9]) {
    await sleep(2_000);
    const locks = await pool.query("SELECT FROM pg_locks WHERE locktype = 'advisory'");
    console.log(seconds, locks.rowCount, (await redis.pubsub('NUMSUB', 'alive'))[1]);
  }
  process.exit();
}
