// Checks that the rows of an observation add up to a total. Amounts are added as decimals, because
// binary fractions would turn 0.1 + 0.2 into a violation.

import type { Json, JsonObject } from '../../src/base/json.ts';
import { clip } from '../../src/base/text.ts';
import type { RowChanges } from '../../src/history/row-changes.ts';
import type { CheckResult } from '../checker.ts';
import type { Observation } from './rule.ts';

/** Sums are compared to this many decimal places. */
const PLACES = 6;
/** Rows are added with more places, so that their rounding does not add up. */
const EXTRA_PLACES = 12;
const UNIT = 10n ** BigInt(EXTRA_PLACES);

/** `expected` are rows too: the configured total, or the first observation. */
export function checkSum(
  expected: readonly Json[],
  observation: Observation,
  trace: JsonObject,
): CheckResult {
  const reason = nonNumberIn([...expected, ...observation.rows]);
  if (reason !== null) return { verdict: 'unknown', reason };
  const [wanted, found] = [sumOf(expected), sumOf(observation.rows)];
  if (wanted === found && observation.rows.length === 0) {
    return { verdict: 'unknown', reason: 'expected one number per row, got no rows' };
  }
  const statistics = { sum: textOf(found) };
  if (wanted === found) return { verdict: 'valid', statistics };
  const anomaly = {
    kind: 'sum-not-conserved',
    summary: `expected a sum of ${textOf(wanted)}, got ${textOf(found)}.`,
    ops: [observation.invoked, observation.completed],
    details: { expected: textOf(wanted), found: textOf(found), ...trace },
  };
  return { verdict: 'invalid', anomalies: [anomaly], statistics };
}

/** Describes the first row that is not a number, if there is one. */
export function nonNumberIn(rows: readonly Json[]): string | null {
  const odd = rows.find((row) => scaled(row) === null);
  return odd === undefined
    ? null
    : `expected one number per row, got ${clip(JSON.stringify(odd), 80)}`;
}

/** In units of the last compared place. */
export function sumOf(rows: readonly Json[]): bigint {
  return new RunningSum().apply({ added: rows, removed: [] });
}

/** The sum of a list that changes. */
export class RunningSum {
  nonNumbers = 0;
  #exact = 0n;

  /** Returns the new sum, in units of the last compared place. */
  apply({ added, removed }: RowChanges): bigint {
    for (const row of added) this.#count(row, 1);
    for (const row of removed) this.#count(row, -1);
    return (this.#exact + (this.#exact < 0n ? -UNIT : UNIT) / 2n) / UNIT;
  }

  #count(row: Json, step: 1 | -1): void {
    const amount = scaled(row);
    if (amount === null) this.nonNumbers += step;
    else this.#exact += step > 0 ? amount : -amount;
  }
}

/** Neither a null nor a page without matches proves that the sum was zero. */
export function isDoubtfulZero(observation: Observation | null): boolean {
  const { wasNull = false, mayBePartial } = observation?.notes ?? {};
  return wasNull || (observation?.size === 0 && mayBePartial !== undefined);
}

/** Databases return `bigint` and `numeric` columns as strings. Null for anything but a number. */
function scaled(row: Json): bigint | null {
  if (typeof row !== 'number' && typeof row !== 'string') return null;
  const match = /^([+-]?\d+)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i.exec(String(row).trim());
  if (match === null) return null;
  const [, whole = '', fraction = '', exponent = '0'] = match;
  const shift = PLACES + EXTRA_PLACES + Number(exponent) - fraction.length;
  const digits = BigInt(whole + fraction);
  return shift >= 0 ? digits * 10n ** BigInt(shift) : digits / 10n ** BigInt(-shift);
}

export function textOf(sum: bigint): string {
  const digits = String(sum < 0n ? -sum : sum).padStart(PLACES + 1, '0');
  const fraction = digits.slice(-PLACES).replace(/0+$/, '');
  return `${sum < 0n ? '-' : ''}${digits.slice(0, -PLACES)}${fraction === '' ? '' : `.${fraction}`}`;
}
