// Distinguishes the amounts in a row from its times and ids, and relates the amounts of changed rows.

import type { Entries } from '../../../checkers/footprints/reading.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import type { RowChange } from '../changes/types.ts';
import { looksSecret } from '../steps/flow.ts';

const TIMESTAMP = /^\d{4}-\d\d-\d\d[ T]\d\d:/;
/** Unix times from 2020 to 2049, in seconds. */
const EPOCH = { minimum: 1.58e9, maximum: 2.5e9 };
/** These numbers name something, so their differences mean nothing. */
const LABEL = /(^|_)(id|by|status|state|stage|phase|type|kind|result|code|pin|t?otp)$/i;
/** A larger difference could reveal a secret. A smaller one belongs to a counter, such as `tokens`. */
const SECRET_STEP_MAX = 100;

export function entriesOf(changes: readonly RowChange[]): Entries {
  const tables = [...groupBy(changes, ({ table }) => table)];
  const steps = tables.map(([, rows]) => new Set(rows.flatMap(stepsIn).map(magnitude)));
  const withAmount = tables.filter(([, rows], own) =>
    rows
      .flatMap(({ before, after }) => amountsIn(after ?? before))
      .map(([, amount]) => magnitude(amount))
      // Too many columns hold a 1 for that to mean anything.
      .some((size) => size !== 1 && steps.some((sizes, other) => other !== own && sizes.has(size))),
  );
  const balanced = tables.filter(([, rows]) => {
    const amounts = rows.flatMap(({ before, after }) => (before === null ? amountsIn(after) : []));
    return [...groupBy(amounts, ([column]) => column).values()].some(
      (column) => magnitude(column.reduce((sum, [, amount]) => sum + amount, 0)) === 0,
    );
  });
  return { withAmount: withAmount.map(([name]) => name), balanced: balanced.map(([name]) => name) };
}

function stepsIn({ before, after }: RowChange): readonly number[] {
  if (before === null || after === null) return [];
  return Object.entries(after).map(([column, now]) => stepOf(column, before[column] ?? null, now));
}

function amountsIn(row: JsonObject | null): readonly (readonly [string, number])[] {
  return Object.entries(row ?? {})
    .map(([column, value]) => [column, stepOf(column, 0, value)] as const)
    .filter(([, amount]) => amount !== 0);
}

function magnitude(amount: number): number {
  return Number(Math.abs(amount).toFixed(6));
}

export function isTime(value: Json): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  const isEpoch = (unit: number): boolean =>
    Number(value) > EPOCH.minimum * unit && Number(value) < EPOCH.maximum * unit;
  return TIMESTAMP.test(String(value)) || [1, 1e3, 1e6, 1e9].some(isEpoch);
}

/** How far a number has moved, or all numbers of a nested document together. */
export function stepOf(name: string, old: Json, now: Json): number {
  if (LABEL.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))) return 0;
  const step = Object.entries(objectIn(now)).reduce(
    (sum, [key, value]) => sum + stepOf(key, objectIn(old)[key] ?? null, value),
    sizeOf(now) - sizeOf(old) || 0,
  );
  // A stock of two billion looks like a Unix time, but falls.
  if (isTime(old) !== isTime(now) || (isTime(now) && step > 0)) return 0;
  return looksSecret(name) && Math.abs(step) > SECRET_STEP_MAX ? 0 : step;
}

/** A number, or the length of a list. Drivers return decimals as text. */
function sizeOf(value: Json): number {
  if (Array.isArray(value)) return value.length;
  return /^-?\d{1,15}(\.\d+)?$/.test(String(value)) ? Number(value) : Number.NaN;
}
