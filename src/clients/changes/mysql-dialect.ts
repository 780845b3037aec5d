// The catalog, snapshots and change log of MySQL and MariaDB.

import { shortHash } from '../../base/short-hash.ts';
import { mysql } from '../databases/mysql.ts';
import type { Dialect, Execute, Link, SqlObject } from './sql-dialect.ts';

const LOG = 'ordeal_changes';
/** A trigger keeps the `sql_mode` of its creation, and a strict one could fail a write. */
const SETTINGS = `SET sql_mode = '', lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;
  SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ`;
const IN_APPLICATION = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')";

/**
 * A definition that the login may not read counts as dynamic SQL. Every column needs an alias,
 * because MySQL 8 otherwise returns its name in upper case.
 */
const CATALOG = [
  `'table' AS fact, table_schema AS db, table_name AS name, engine AS engine
    FROM information_schema.tables WHERE table_schema ${IN_APPLICATION}
    AND table_type NOT IN ('VIEW', 'SEQUENCE') AND table_name <> '${LOG}'`,
  `'alias' AS fact, table_schema AS db, table_name AS name,
    COALESCE(NULLIF(view_definition, ''), 'execute') AS code
    FROM information_schema.views WHERE table_schema ${IN_APPLICATION}`,
  `'routine' AS fact, routine_schema AS db, routine_name AS name,
    COALESCE(routine_definition, 'execute') AS code
    FROM information_schema.routines WHERE routine_schema ${IN_APPLICATION}`,
  `'trigger' AS fact, event_object_schema AS db, event_object_table AS name,
    COALESCE(action_statement, 'execute') AS code FROM information_schema.triggers
    WHERE event_object_schema ${IN_APPLICATION} AND trigger_name NOT LIKE '${LOG}%'`,
  `'column' AS fact, table_schema AS db, table_name AS name, column_name AS field,
    data_type AS type, column_key AS role FROM information_schema.columns
    WHERE table_schema ${IN_APPLICATION} ORDER BY ordinal_position`,
  ...['delete', 'update'].map(
    (
      event,
    ) => `'${event}' AS fact, k.referenced_table_schema AS db, k.referenced_table_name AS name,
    k.referenced_column_name AS field, k.table_schema AS childDb, k.table_name AS child
    FROM information_schema.referential_constraints r JOIN information_schema.key_column_usage k
    USING (constraint_schema, constraint_name, table_name)
    WHERE ${event}_rule NOT IN ('RESTRICT', 'NO ACTION') AND k.referenced_table_name IS NOT NULL`,
  ),
];

/** A row of `CATALOG`. It has only the fields that its query selects. */
type Fact = Readonly<
  Record<
    'fact' | 'db' | 'name' | 'engine' | 'code' | 'field' | 'type' | 'role' | 'childDb' | 'child',
    string
  >
>;

export const mysqlDialect: Dialect = {
  driver: mysql,
  cascadesSkipTriggers: true,
  databases: async () => [''],
  catalog,
  begin: `${SETTINGS}; START TRANSACTION READ ONLY`,
  scan: (table) => `SELECT NULL AS earlier, ${rowText(table, 't')} AS later FROM ${table.id} t`,
  readLog: (table) =>
    `SELECT earlier, later FROM ${logOf(table)} WHERE source = '${shortHash(table.id)}'`,
  installLog,
  async clearLog(tables, execute) {
    for (const log of new Set(tables.map(logOf))) {
      const ids = await execute<string>(`${SETTINGS}; SELECT CONCAT(id) FROM ${log}`);
      // A statement that scans the log would wait for the entries of open transactions.
      const deletes = ids.map((id) => `DELETE FROM ${log} WHERE id = ${id};`);
      if (ids.length > 0) await execute(`BEGIN; ${deletes.join('')} COMMIT`);
    }
  },
};

async function catalog(execute: Execute): Promise<readonly SqlObject[]> {
  const facts = await execute<Fact>([SETTINGS, ...CATALOG].join('; SELECT '));
  return facts.flatMap(({ fact: kind, db, name, engine }): SqlObject[] => {
    if (kind !== 'table' && kind !== 'alias' && kind !== 'routine') return [];
    const own = facts.filter((each) => each.name === name && each.db === db);
    const columns = own.filter(({ fact }) => fact === 'column');
    const object: SqlObject = {
      id: quote(db, name) + (kind === 'routine' ? '()' : ''),
      schema: db,
      name,
      kind,
      key: columns.filter(({ role }) => role === 'PRI').map(({ field }) => field),
      code: own.map(({ code }) => code).join(' '),
      links: own.flatMap(({ fact: on, childDb, child, field }): Link[] =>
        on === 'delete' || on === 'update'
          ? [{ to: quote(childDb, child), on, column: field }]
          : [],
      ),
      columns: columns.map(({ field, type }) => ({ name: field, type })),
      logObstacle: engine === 'InnoDB' ? undefined : 'it is not an InnoDB table',
    };
    return [object];
  });
}

/** The log has no `AUTO_INCREMENT`, so it cannot affect the application's insert ids. */
function installLog(table: SqlObject): string {
  const source = shortHash(table.id);
  const triggers = ['INSERT', 'UPDATE', 'DELETE'].map((event) => {
    const name = quote(table.schema, `${LOG}_${source}_${event}`);
    const earlier = event === 'INSERT' ? 'NULL' : rowText(table, 'OLD');
    const later = event === 'DELETE' ? 'NULL' : rowText(table, 'NEW');
    return `DROP TRIGGER IF EXISTS ${name};
      CREATE TRIGGER ${name} AFTER ${event} ON ${table.id} FOR EACH ROW
      INSERT INTO ${logOf(table)} VALUES (UUID_SHORT(), '${source}', ${earlier}, ${later})`;
  });
  return `${SETTINGS}; CREATE TABLE IF NOT EXISTS ${logOf(table)}
    (id bigint unsigned PRIMARY KEY, source varchar(64), earlier longtext, later longtext)
    ENGINE InnoDB CHARSET utf8mb4; ${triggers.join(';')}`;
}

/** It is beside the table, because an application's login may not create a database. */
function logOf({ schema }: SqlObject): string {
  return quote(schema, LOG);
}

function rowText({ columns = [] }: SqlObject, row: string): string {
  const pairs = columns.map(
    ({ name, type }) =>
      `'${name.replace(/['\\]/g, '\\$&')}', ${jsonValue(`${row}.${quote(name)}`, type)}`,
  );
  return `CONVERT(JSON_OBJECT(${pairs.join(', ')}) USING utf8mb4)`;
}

/** The result does not depend on the session's time zone or character set. */
function jsonValue(column: string, type: string): string {
  if (/binary|blob|geom|point|linestring|polygon|vector/.test(type)) return `LOWER(HEX(${column}))`;
  if (/int$|decimal|float|double|bit|year/.test(type)) return `${column} + 0`;
  if (type === 'json') return column;
  const utc = `TIMESTAMP '1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP(${column}) SECOND`;
  const text = `CONVERT(${type === 'timestamp' ? utc : column} USING utf8mb4)`;
  return /datetime|timestamp/.test(type) ? `REPLACE(${text}, ' ', 'T')` : text;
}

function quote(...names: readonly string[]): string {
  return names.map((name) => `\`${name.replaceAll('`', '``')}\``).join('.');
}
