// Computes the net changes of a table, from two snapshots or from a change log.

import { canonicalJson, type JsonObject } from '../../base/json.ts';
import { parseExactJson } from '../databases/values.ts';
import type { RowChange } from './types.ts';

/** Pairing takes quadratic time. */
const PAIRED_MAX = 200;

/** Multisets of rows as JSON text. Equal rows cancel out, so the order of a log is irrelevant. */
export interface Versions {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Without a `key`, an update is a deletion and an insertion. */
export function diffRows(
  table: string,
  key: readonly string[],
  { before, after }: Versions,
  parse: (text: string) => unknown = parseExactJson,
): readonly RowChange[] {
  const counts = new Map<string, number>();
  for (const text of before) counts.set(text, (counts.get(text) ?? 0) - 1);
  for (const text of after) counts.set(text, (counts.get(text) ?? 0) + 1);
  const groups = new Map<string, { before: JsonObject[]; after: JsonObject[] }>();
  for (const [text, count] of counts) {
    if (count === 0) continue;
    const row = parse(text) as JsonObject;
    const id = key.length === 0 ? text : canonicalJson(key.map((column) => row[column] ?? null));
    const group = groups.get(id) ?? { before: [], after: [] };
    groups.set(id, group);
    for (let n = Math.abs(count); n > 0; n--) group[count < 0 ? 'before' : 'after'].push(row);
  }
  return [...groups]
    .flatMap(([id, group]) =>
      Array.from({ length: Math.max(group.before.length, group.after.length) }, (_, index) => ({
        table,
        ...(group.before[index] && group.after[index] && { key: id }),
        before: group.before[index] ?? null,
        after: group.after[index] ?? null,
      })),
    )
    .filter((change) => canonicalJson(change.before) !== canonicalJson(change.after));
}

/** Recovers the updates of a table without a key: each missing row became the most similar new one. */
export function pairUpdates(changes: readonly RowChange[]): readonly RowChange[] {
  if (changes.length > PAIRED_MAX) return changes;
  const added = changes.filter(({ before }) => before === null);
  const updates = changes.flatMap(({ table, before }) => {
    if (before === null) return [];
    const scores = added.map(({ after }) => equalColumns(before, after));
    const [closest] = added.splice(scores.indexOf(Math.max(...scores)), 1);
    return { table, before, after: closest?.after ?? null };
  });
  return [...updates, ...added];
}

function equalColumns(before: JsonObject, after: JsonObject | null): number {
  return Object.entries(before).filter(
    ([column, value]) => canonicalJson(value) === canonicalJson(after?.[column] ?? null),
  ).length;
}
