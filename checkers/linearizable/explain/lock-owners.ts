// Small conflicts of a lock with owners. A valid history stays valid without its refusals and
// without all operations of any one owner, so a few owners can prove a violation by themselves.

import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_REFUSED,
} from '../../../src/history/columns.ts';
import { ABSENT, NULL } from '../../../src/history/value-pool.ts';
import { groupBy } from '../../group-by.ts';
import { smallestSet } from '../../smallest-set.ts';
import { type CheckOptions, checkSync } from '../check.ts';
import type { Model } from '../model.ts';
import { selectRows } from './prefix.ts';
import { type SmallestRows, smallestOf } from './smallest.ts';

/** The numbers of most recent owners to try. */
const LATEST = [16, 256, Infinity];
const CHECKS_MAX = 200;
/** Owners with more operations use the lock repeatedly, and make no small conflict. */
const ROWS_MAX = 200;

/** `prefix` ends with its first violation. */
export function conflictOfOwners<State>(
  prefix: OperationColumns,
  model: Model<State>,
  limits: CheckOptions,
): SmallestRows | undefined {
  const effective = Array.from(prefix.outcome.keys()).filter(
    (row) => prefix.outcome[row] !== OUTCOME_FAIL && prefix.outcome[row] !== OUTCOME_REFUSED,
  );
  const owners = [
    ...groupBy(effective.reverse(), (row) => ownerAt(prefix, row)).values(),
  ].reverse();
  const rowsOf = (some: Readonly<typeof owners>): number[] => some.flat().sort((a, b) => a - b);
  const check = (some: Readonly<typeof owners>) =>
    checkSync(selectRows(prefix, rowsOf(some)), model, limits).verdict;
  const latest = LATEST.map((count) => owners.slice(-count)).find(
    (some) => check(some) === 'invalid',
  );
  if (latest === undefined) return undefined;
  const rows = rowsOf(smallestSet(latest, CHECKS_MAX, check).kept);
  return rows.length > ROWS_MAX ? undefined : smallestOf(prefix, model, rows, limits);
}

/** A query that finds the lock free belongs to no owner, and forms a group of its own. */
function ownerAt({ functions, f, input, output }: OperationColumns, row: number): number | string {
  const owner = (functions[f[row] as number] === 'holder' ? output[row] : input[row]) as number;
  return owner === NULL || owner === ABSENT ? `row ${row}` : owner;
}
