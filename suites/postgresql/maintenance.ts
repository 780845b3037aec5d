// The maintenance commands of PostgreSQL.

import type { MaintenanceDefinition, MaintenanceHook } from 'ordeal';
import type { Client } from 'pg';
import { connect, roleOf } from './session.ts';

const TABLES = ['lists', 'registers', 'sets'];

export const maintenance: readonly MaintenanceDefinition[] = [
  {
    name: 'checkpoint',
    // PostgreSQL also tries again after a failed checkpoint, but only minutes later.
    run: withClient((client) => client.query('CHECKPOINT').catch(() => client.query('CHECKPOINT'))),
  },
  { name: 'vacuum', run: onPrimary(TABLES.map((table) => `VACUUM ${table}`)) },
  { name: 'switch-wal', run: onPrimary(['SELECT pg_switch_wal()']) },
];

/** A standby refuses these statements. */
function onPrimary(statements: readonly string[]): MaintenanceHook {
  return withClient(async (client) => {
    if ((await roleOf(client)) !== 'primary') return;
    for (const statement of statements) await client.query(statement);
  });
}

function withClient(work: (client: Client) => Promise<unknown>): MaintenanceHook {
  return async (node) => {
    const client = await connect(node);
    try {
      await work(client);
    } finally {
      await client.end();
    }
  };
}
