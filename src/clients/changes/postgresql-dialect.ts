// PostgreSQL's catalog, snapshots and change log.

import { shortHash } from '../../base/short-hash.ts';
import { postgresql } from '../databases/postgresql.ts';
import type { Dialect, SqlObject } from './sql-dialect.ts';

/** A row must have the same text in every session. */
const FORMATS = [
  "SET timezone = 'UTC'",
  "SET datestyle = 'ISO'",
  "SET intervalstyle = 'iso_8601'",
  "SET bytea_output = 'hex'",
  'SET extra_float_digits = 3',
  'SET search_path = pg_catalog',
];
/** With `row_security` off, a policy causes an error instead of hiding rows. */
const BEGIN = `BEGIN ISOLATION LEVEL REPEATABLE READ; ${FORMATS.join(';')};
  SET lock_timeout = '1s'; SET row_security = off`;
const IN_APPLICATION = "nspname !~ '^(pg_|information_schema$|ordeal_changes$)'";

// The id of an ordinary table excludes the tables that inherit from it, which are read separately.
const CATALOG = `${BEGIN}; SET jit = off;
  WITH objects AS (
    SELECT c.oid, nspname, relname, relkind, relispartition,
      CASE relkind WHEN 'r' THEN 'ONLY ' ELSE '' END || c.oid::regclass AS id
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'v') AND ${IN_APPLICATION}
  ), edges (source, target, event) AS (
    SELECT confrelid, conrelid, 'delete' FROM pg_constraint WHERE confdeltype IN ('c', 'n', 'd')
    UNION SELECT confrelid, conrelid, 'update' FROM pg_constraint WHERE confupdtype IN ('c', 'n', 'd')
    UNION SELECT inhparent, inhrelid, 'write' FROM pg_inherits
    UNION SELECT inhrelid, inhparent, 'write' FROM pg_inherits
      JOIN objects ON oid = inhrelid AND relispartition
  ), links AS (
    SELECT source, json_agg(json_build_object('to', id, 'on', event)) AS links
    FROM edges JOIN objects ON oid = target GROUP BY source
  )
  SELECT id, nspname AS schema, relname AS name, coalesce(links.links, '[]') AS links,
    CASE WHEN relkind = 'v' OR relispartition THEN 'alias' ELSE 'table' END AS kind,
    ARRAY(SELECT attname::text FROM pg_constraint
      JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
      WHERE conrelid = o.oid AND contype = 'p') AS key,
    array_to_string(ARRAY(
      SELECT tgfoid::regproc || ' ' || replace(encode(tgargs, 'escape'), '\\000', ' ')
      FROM pg_trigger WHERE tgrelid = o.oid AND NOT tgisinternal AND tgname <> 'ordeal_changes'
      UNION ALL SELECT pg_get_ruledef(r.oid) FROM pg_rewrite r WHERE ev_class = o.oid
    ), ' ') AS code
  FROM objects o LEFT JOIN links ON source = o.oid ORDER BY id;
  SELECT p.oid::text AS id, nspname AS schema, proname AS name, 'routine' AS kind,
    '[]'::json AS key, '[]'::json AS links,
    CASE prosrc WHEN '' THEN pg_get_functiondef(p.oid) ELSE prosrc END AS code
  FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace WHERE ${IN_APPLICATION};
  COMMIT`;

/** The log has no sequence, which would change the application's `lastval()`. */
const CREATE_LOG = `DO $do$ BEGIN
  IF to_regclass('ordeal_changes.log') IS NOT NULL THEN RETURN; END IF;
  CREATE SCHEMA ordeal_changes;
  CREATE TABLE ordeal_changes.log (source text, earlier text, later text);
  ALTER TABLE ordeal_changes.log REPLICA IDENTITY FULL;
  CREATE FUNCTION ordeal_changes.record() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER ${FORMATS.join(' ')} AS $$ BEGIN
    INSERT INTO ordeal_changes.log VALUES (TG_ARGV[0], row_to_json(OLD), row_to_json(NEW));
    RETURN NULL;
  END $$;
END $do$`;

export const postgresqlDialect: Dialect = {
  driver: postgresql,
  cascadesSkipTriggers: false,
  databases: (execute) =>
    execute<string>(`SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate
      AND has_database_privilege(oid, 'CONNECT') ORDER BY 1`),
  catalog: (execute) => execute<SqlObject>(CATALOG),
  begin: BEGIN,
  scan: ({ id }) => `SELECT NULL AS earlier, row_to_json(t.*)::text AS later FROM ${id} t`,
  readLog: ({ id }) =>
    `SELECT earlier, later FROM ordeal_changes.log WHERE source = '${shortHash(id)}'`,
  installLog({ id }) {
    const table = id.replace(/^ONLY /, '');
    // A waiting session cancels an autovacuum of the table only after `deadlock_timeout`.
    return `BEGIN; SET LOCAL lock_timeout = '300ms';
      SELECT set_config('deadlock_timeout', '20ms', true) WHERE current_setting('is_superuser') = 'on';
      ${CREATE_LOG};
      DO $do$ BEGIN
        CREATE TRIGGER ordeal_changes AFTER INSERT OR UPDATE OR DELETE ON ${table}
        FOR EACH ROW EXECUTE PROCEDURE ordeal_changes.record('${shortHash(id)}');
      EXCEPTION WHEN duplicate_object THEN NULL;
      END $do$;
      ALTER TABLE ${table} ENABLE ALWAYS TRIGGER ordeal_changes; COMMIT`;
  },
  clearLog: (_tables, execute) => execute(`${BEGIN}; DELETE FROM ordeal_changes.log; COMMIT`),
};
