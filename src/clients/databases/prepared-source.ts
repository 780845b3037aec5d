// Lists the transactions that an SQL server has prepared for a two-phase commit.

import { InputError, messageOf } from '../../base/errors.ts';
import { objectIn } from '../../base/json.ts';
import type { RowSource } from '../steps/source.ts';
import { type DatabaseQuery, databaseSource } from './database-source.ts';

/** A null row means that the server cannot prepare transactions, which is its default. */
const POSTGRESQL = `SELECT gid FROM pg_prepared_xacts WHERE database = current_database()
  UNION ALL SELECT NULL WHERE current_setting('max_prepared_transactions') = '0'`;
const MYSQL = 'XA RECOVER';
/**
 * The SQLSTATEs of a missing privilege, view or feature. MySQL 8 answers a user without
 * `XA_RECOVER_ADMIN` with XAE03, and other servers of its protocol have only the general HY000.
 */
const REFUSALS = /^(42|0A|XAE03|HY000)/;

/**
 * Its only row is null if the server can have none. Rejects with an `InputError` if the server does not
 * let this user list them.
 */
export function preparedSource(step: Omit<DatabaseQuery, 'template'>): RowSource {
  const isMysql = step.database.package === 'mysql2';
  const source = databaseSource({ ...step, template: isMysql ? MYSQL : POSTGRESQL });
  return {
    ...source,
    async read(...input) {
      try {
        const rows = await source.read(...input);
        return isMysql ? rows.map((row) => objectIn(row)['data'] ?? '') : rows;
      } catch (cause) {
        const { code, sqlState = code } = cause as { code?: string; sqlState?: string };
        if (!REFUSALS.test(sqlState ?? '')) throw cause;
        throw new InputError({ message: messageOf(cause), hint: 'use another user', cause });
      }
    },
  };
}
