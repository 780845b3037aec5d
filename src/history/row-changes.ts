// The difference between two lists of rows. Storing a growing list whole each time it is observed
// would make a history grow with the square of the run's length.

import { type Json, objectIn } from '../base/json.ts';

/** Lists up to this length are always kept whole, which is easier to read. */
const SHORT_LIST_MAX = 32;

/** Rows are compared as multisets, because a query may return them in a new order each time. */
export type RowChanges = {
  readonly added: readonly Json[];
  readonly removed: readonly Json[];
  /** Only the order changed. */
  readonly reordered?: true;
};

/** The value of an event, in place of its rows. */
export type StoredChanges = RowChanges & {
  /** The number of rows after the changes. */
  readonly rows: number;
  /** The index of the event whose rows changed. */
  readonly since: number;
};

export function changesBetween(before: readonly Json[], after: readonly Json[]): RowChanges {
  // Most lists grow at one end.
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && isSame(before[start], after[start])) start++;
  while (start + end < shorter && isSame(before.at(-1 - end), after.at(-1 - end))) end++;
  const old = before.slice(start, before.length - end);
  const unmatched = countRows(old);
  const added = after.slice(start, after.length - end).filter((row) => !take(unmatched, row));
  const removed = unmatched.size === 0 ? [] : old.filter((row) => take(unmatched, row));
  if (old.length > 0 && added.length + removed.length === 0)
    return { added, removed, reordered: true };
  // Without a copy, a substring keeps its whole response in memory.
  return shorter > SHORT_LIST_MAX ? structuredClone({ added, removed }) : { added, removed };
}

/** Added rows come last. */
export function withChanges(rows: readonly Json[], changes: readonly RowChanges[]): Json[] {
  const gone = countRows(changes.flatMap(({ removed }) => removed));
  const all = rows.concat(changes.flatMap(({ added }) => added));
  return gone.size === 0 ? all : all.filter((row) => !take(gone, row));
}

/** Whether to keep these changes instead of the resulting list of `rows` rows. */
export function savesSpace({ added, removed }: RowChanges, rows: number): boolean {
  return rows > SHORT_LIST_MAX && added.length + removed.length < rows;
}

/** Whether `value` holds changes to the event at `index`, which has `size` rows. */
export function continues(
  value: Json | undefined,
  index: number,
  size: number,
): value is StoredChanges {
  const { rows, since, added, removed } = objectIn(value);
  if (!Array.isArray(added) || !Array.isArray(removed)) return false;
  return since === index && rows === size + added.length - removed.length;
}

function isSame(a: Json | undefined, b: Json | undefined): boolean {
  return a === b || keyOf(a) === keyOf(b);
}

/** Most rows are their own key. A string that looks like JSON must differ from that JSON. */
function keyOf(row: Json | undefined): unknown {
  const needsText = typeof row === 'string' ? /^["[{]/.test(row) : typeof row === 'object';
  return needsText && row !== null ? JSON.stringify(row) : row;
}

function countRows(rows: readonly Json[]): Map<unknown, number> {
  const counts = new Map<unknown, number>();
  for (const key of rows.map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** Removes one occurrence, and returns whether there was one. */
function take(counts: Map<unknown, number>, row: Json): boolean {
  const key = keyOf(row);
  const left = counts.get(key) ?? 0;
  if (left > 1) counts.set(key, left - 1);
  else counts.delete(key);
  return left > 0;
}
