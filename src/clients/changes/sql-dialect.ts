// The interface between the SQL change reader and a kind of server.

import type { Driver } from '../databases/driver.ts';

export type Execute = <Row>(sql: string) => Promise<readonly Row[]>;

/** A table, a view, a partition or a routine. */
export interface SqlObject {
  /** Its quoted name, which is unique in the catalog. */
  readonly id: string;
  readonly schema: string;
  readonly name: string;
  /** The rows of an alias, that is a view or a partition, are read through other objects. */
  readonly kind: 'table' | 'alias' | 'routine';
  readonly key: readonly string[];
  /** Its definition, triggers and rules. It may change every object that this text mentions. */
  readonly code: string;
  readonly links: readonly Link[];
  /** Only in MySQL, which cannot convert a whole row to JSON. */
  readonly columns?: readonly { readonly name: string; readonly type: string }[];
  /** Why triggers cannot log its changes. */
  readonly logObstacle?: string | undefined;
}

/** A foreign key with an action, or with `write`, inheritance. */
export interface Link {
  readonly to: string;
  readonly on: 'delete' | 'update' | 'write';
  /** The referenced column, where cascades skip triggers. */
  readonly column?: string;
}

export interface Dialect {
  readonly driver: Driver;
  readonly cascadesSkipTriggers: boolean;
  /** Those that need a connection of their own. */
  databases(execute: Execute): Promise<readonly string[]>;
  catalog(execute: Execute): Promise<readonly SqlObject[]>;
  /** Begins a consistent snapshot, and limits the wait for locks. */
  readonly begin: string;
  /** Selects `earlier` as null, and `later`: each row as JSON text. */
  scan(table: SqlObject): string;
  /** Selects `earlier` and `later` for each logged change. */
  readLog(table: SqlObject): string;
  /** Idempotent. */
  installLog(table: SqlObject): string;
  /** Removes the committed entries. Those of open transactions appear when they commit. */
  clearLog(tables: readonly SqlObject[], execute: Execute): Promise<unknown>;
}
