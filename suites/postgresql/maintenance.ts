// The maintenance commands of PostgreSQL.

import type { Links, MaintenanceHook } from 'ordeal';
import { roleOf, withClient } from './session.ts';
import { tablesOf } from './tables.ts';

export const maintenance: Readonly<Record<string, MaintenanceHook>> = {
  // PostgreSQL also tries again after a failed checkpoint, but only minutes later.
  checkpoint: (node, signal) =>
    withClient(node, signal, async (client) => {
      await client.query('CHECKPOINT').catch(() => client.query('CHECKPOINT'));
    }),
  vacuum: (node, signal) =>
    ifPrimary(
      node,
      signal,
      Object.values(tablesOf(node)).map((table) => `VACUUM ${table}`),
    ),
  'switch-wal': (node, signal) => ifPrimary(node, signal, ['SELECT pg_switch_wal()']),
};

/** A standby refuses these statements. */
function ifPrimary(node: Links, signal: AbortSignal, statements: readonly string[]): Promise<void> {
  return withClient(node, signal, async (client) => {
    if ((await roleOf(client)) !== 'primary') return;
    for (const statement of statements) await client.query(statement);
  });
}
