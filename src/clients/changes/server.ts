// What the change readers of all kinds of database servers have in common.

import type { HookLinks } from '../../config/definition.ts';
import type { Driver } from '../databases/driver.ts';
import type { ChangeWatch } from './types.ts';

/** A table with more rows is read through a change log, if one is available. */
export const SMALL_ROWS = 500;
/** Without a change log, a table with more rows is an obstacle. */
export const SCAN_ROWS = 20_000;

/** A Compose service, or the services of a replica set. */
export interface Server {
  readonly name: string;
  readonly kind: string;
  readonly package: string;
  /** The names under which calls reach it. */
  readonly nodes: readonly string[];
  /** The address and login of each instance. It may throw an `InputError`. */
  targets(cluster: HookLinks): readonly Parameters<Driver>[0][];
}

export interface Access {
  readonly cluster: HookLinks;
  readonly signal: AbortSignal;
}

export interface ServerWatch extends Pick<ChangeWatch, 'changes'> {
  readonly tables: readonly string[];
  readonly obstacles: readonly string[];
}

export interface ServerReader {
  watch(calls: readonly string[], access: Access): Promise<ServerWatch>;
  close(): void;
}

/** The shortest ending of a path such as `[database, schema, table]` that no other path has. */
export function shortestName(path: readonly string[], all: readonly (readonly string[])[]): string {
  let [length, rivals] = [0, all];
  do {
    length++;
    rivals = rivals.filter((other) => other.at(-length) === path.at(-length));
  } while (rivals.length > 1 && length < path.length);
  return path.slice(-length).join('.').replace(/\s/g, '_');
}

export function tooManyRows(table: string, reason: string): string {
  return `${table} has more than ${SCAN_ROWS} rows, and ${reason}`;
}
