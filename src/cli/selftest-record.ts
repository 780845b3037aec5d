// What `ordeal selftest` measured, kept in a file: planted bugs as a whole, findings one by one, so
// that what takes hours can be done in parts.

import { existsSync, writeFileSync } from 'node:fs';
import { LIMITS } from '../base/input/limits.ts';
import { readJson } from '../base/input/read-json.ts';

/** How often a finding was as it is known to be. */
export interface FindingRow {
  readonly system: string;
  readonly finding: string;
  /** Null: it is a control. */
  readonly violation: string | null;
  /** That of the system in the latest run. */
  readonly version: string | null;
  readonly runs: number;
  /** Runs that showed it; of a control, those that were valid. */
  readonly confirmed: number;
  /** Runs that showed nothing, one way or the other. */
  readonly unknown: number;
  /** Of those that confirmed it, from the start of the cluster to the verdict. */
  readonly seconds: readonly number[];
}

/** The planted bugs of one system. */
interface SystemTable {
  readonly system: string;
}

export interface SelftestRecord {
  readonly tables?: readonly SystemTable[];
  readonly findings?: readonly FindingRow[];
}

/** Empty where there is no such file yet. Throws an `InputError` where it cannot be read. */
export function readRecord(path: string): SelftestRecord {
  if (!existsSync(path)) return {};
  return readJson(path, LIMITS.stored) as SelftestRecord;
}

/** Leaves all else in the file as it is. */
export function addToRecord(path: string, parts: object): void {
  writeFileSync(path, `${JSON.stringify({ ...readRecord(path), ...parts }, null, 2)}\n`);
}

/** The same tables, with these in the place of those of the same systems. */
export function withTables<Table extends SystemTable>(
  tables: readonly SystemTable[],
  added: readonly Table[],
): readonly SystemTable[] {
  const isNew = ({ system }: SystemTable) => tables.every((each) => each.system !== system);
  return [
    ...tables.map((table) => added.find(({ system }) => system === table.system) ?? table),
    ...added.filter(isNew),
  ];
}

/** The same rows, with this one in the place of the one before. */
export function withRow(rows: readonly FindingRow[], row: FindingRow): readonly FindingRow[] {
  const place = rows.findIndex((each) => isOfSame(each, row));
  return place < 0 ? [...rows, row] : rows.with(place, row);
}

/** What is known to show something else by now is another finding. */
export function isOfSame(
  a: Pick<FindingRow, 'system' | 'finding' | 'violation'>,
  b: Pick<FindingRow, 'system' | 'finding' | 'violation'>,
): boolean {
  return a.system === b.system && a.finding === b.finding && a.violation === b.violation;
}
