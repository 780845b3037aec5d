// Makes a read current on whichever server a proxy has chosen.

import type { Connection } from './connection.ts';
import { statusOf } from './status.ts';

/** Call it at the start of a transaction. After its error, the next attempt has a new connection. */
export async function catchUp(connection: Connection): Promise<void> {
  const { role, details } = await statusOf(connection);
  if (role === 'primary') return;
  if (role !== 'synced')
    throw new Error(`expected a server that takes writes, got the role ${role}`);
  // The wait takes place when a transaction starts.
  await connection.query('COMMIT');
  await connection.query(
    details.replication === 'galera'
      ? 'SET wsrep_sync_wait = 1'
      : "SET group_replication_consistency = 'BEFORE'",
  );
  await connection.query('START TRANSACTION');
}
