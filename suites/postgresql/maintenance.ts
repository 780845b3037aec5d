// The maintenance commands of PostgreSQL.

import type { Links, MaintenanceHook } from 'ordeal';
import { roleOf, Session, withClient } from './session.ts';
import { tablesOf } from './tables.ts';

/** The role `pg_checkpoint` exists since PostgreSQL 15. */
const MAY_MAINTAIN = `SELECT current_setting('is_superuser')::bool OR pg_has_role(to_regrole('pg_checkpoint'), 'USAGE')
  AND has_function_privilege(to_regproc('pg_switch_wal'), 'EXECUTE') AS value`;

export class MaintenanceRefused extends Error {}

export async function checkMaintenanceRights(cluster: Links, signal: AbortSignal): Promise<void> {
  const [row] = await Session.onPrimary(cluster, signal, (primary) =>
    primary.query(MAY_MAINTAIN, []),
  );
  if (!row?.value)
    throw new MaintenanceRefused(
      'the user may not run maintenance: CHECKPOINT and pg_switch_wal()',
    );
}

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
