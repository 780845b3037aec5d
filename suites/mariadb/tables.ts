// Creates the workloads' tables, and waits for them to reach the other servers.

import { setTimeout } from 'node:timers/promises';
import type { Links, NodeId } from 'ordeal';
import { type Connection, closing, codeOf, connect } from './connection.ts';

/** The prefix keeps them apart from an application's tables in the same database. */
export const LISTS = 'ordeal_lists';
export const REGISTERS = 'ordeal_registers';
export const ELEMENTS = 'ordeal_elements';

const COLUMNS: Readonly<Record<string, string>> = {
  [LISTS]: 'value MEDIUMTEXT NOT NULL, PRIMARY KEY (name)',
  [REGISTERS]: 'value INT NOT NULL, PRIMARY KEY (name)',
  [ELEMENTS]: 'value INT, PRIMARY KEY (name, value)',
};
export const ALL_TABLES: string = Object.keys(COLUMNS).join(', ');

/** The replicas are connected by now. One that takes longer may be delayed on purpose. */
const REPLICATION_MS = 10_000;
const POLL_MS = 200;

export function databaseOf({ options }: Links): string {
  return String(options['database'] ?? 'ordeal');
}

export async function createTables(connection: Connection, database: string): Promise<void> {
  await connection.query('CREATE DATABASE IF NOT EXISTS ??', [database]);
  await connection.query('USE ??', [database]);
  for (const [table, columns] of Object.entries(COLUMNS)) {
    await connection.query(
      `CREATE TABLE IF NOT EXISTS ${table} (name VARBINARY(255), ${columns}) ENGINE = InnoDB`,
    );
    // These change nothing, but report a missing right before the run.
    await connection.query(`INSERT INTO ${table} SELECT * FROM ${table} WHERE FALSE`);
    await connection.query(`UPDATE ${table} SET value = value WHERE FALSE`);
  }
}

export async function awaitTables(links: Links, node: NodeId, signal: AbortSignal): Promise<void> {
  const isBehind = (): Promise<boolean> =>
    closing(connect(links, node, signal), (connection) =>
      connection.query(`SELECT 1 FROM ??.${ELEMENTS} LIMIT 0`, [databaseOf(links)]),
    ).then(
      () => false,
      (error) => ['ER_NO_SUCH_TABLE', 'ER_BAD_DB_ERROR'].includes(codeOf(error)),
    );
  const end = performance.now() + REPLICATION_MS;
  while (performance.now() < end && (await isBehind()))
    await setTimeout(POLL_MS, undefined, { signal });
}
