// Relates the rows of an observation to actions, by their `{id}` or by a value that they captured.

import type { Json, JsonObject } from '../../src/base/json.ts';
import { requestIdsIn } from '../../src/base/request-ids.ts';
import type { Op } from '../../src/history/types.ts';

const UUID = /^([\da-f]{8})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{12})$/i;

/** Databases may pad an id, and return a UUID in upper case or without hyphens. */
export function idOf(row: unknown): string {
  const text = String(row).trim();
  if (text.length === 36 && text === text.toLowerCase()) return text;
  return UUID.exec(text)?.slice(1).join('-').toLowerCase() ?? text;
}

/** Null if the action ended before it captured `by`. */
export function idOfAction(
  invocation: Op,
  completion: Op | null,
  by: string | undefined,
): string | null {
  const id =
    by === undefined
      ? (invocation.value as JsonObject | undefined)?.['id']
      : completion?.notes?.captures?.[by];
  return id === undefined ? null : idOf(id);
}

/**
 * Counts the rows of each id. Rows are searched for ids inside text only if no row is a `known` id
 * itself. Otherwise a row such as `refund of ID` would count as a second effect.
 */
export function countIds(
  rows: readonly Json[],
  known: { has(id: string): boolean },
): ReadonlyMap<string, number> {
  const whole = rows.map(idOf);
  const ids = whole.some((id) => known.has(id)) ? whole : whole.flatMap(idsInside);
  const times = new Map<string, number>();
  for (const id of ids) times.set(id, (times.get(id) ?? 0) + 1);
  return times;
}

/** Each id in the text, once. */
export function idsInside(text: string): readonly string[] {
  return [...new Set(requestIdsIn(text))];
}
