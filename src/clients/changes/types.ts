// The interface through which footprints read the rows that a request changes.

import type { WrittenCall } from '../../../checkers/footprints/reading.ts';
import type { JsonObject } from '../../base/json.ts';
import type { HookLinks } from '../../config/definition.ts';

/** The net change of one row or document. A row that is as before has none. */
export interface RowChange {
  /** Without white space. It is qualified only where the plain name would be ambiguous. */
  readonly table: string;
  /** The values of its primary key, as JSON. Only an updated row of a table with a key has it. */
  readonly key?: string;
  /** By column. Null for an inserted row. */
  readonly before: JsonObject | null;
  /** Null for a deleted row. */
  readonly after: JsonObject | null;
}

export interface ChangeWatch {
  /** Why some of the writes cannot be observed, or null. */
  readonly obstacle: string | null;
  /** The services among the writes that are not supported databases. */
  readonly ignored: readonly string[];
  /** The committed changes since the watch began. It may be called repeatedly. */
  changes(signal: AbortSignal): Promise<readonly RowChange[]>;
}

/** Keeps its connections and the schema for one run. Only its latest watch is valid. */
export interface ChangeReader {
  /** Covers the tables that these calls name, and their dependants. */
  watch(
    cluster: HookLinks,
    writes: readonly WrittenCall[],
    signal: AbortSignal,
  ): Promise<ChangeWatch>;
  watchAll(cluster: HookLinks, signal: AbortSignal): Promise<ChangeWatch>;
  close(): void;
}

/** The supported databases of a stack. */
export interface ChangeSource {
  /** The npm packages that it loads. */
  readonly packages: readonly string[];
  open(): ChangeReader;
}
