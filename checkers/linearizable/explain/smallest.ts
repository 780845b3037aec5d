// The smallest set of operations that contradict one another: taking any one of them out leaves no
// contradiction. To take an operation out is to know nothing of it but that it was called: it may
// have happened from then on, or not at all. Knowing less never makes a history less legal, so that
// one pass over the operations is enough, in groups at first.

import { type OperationColumns, OUTCOME_FAIL, OUTCOME_INFO } from '../../../src/history/columns.ts';
import type { Verdict } from '../../checker.ts';
import { smallestSet } from '../../smallest-set.ts';
import { isPastDeadline } from '../../time-left.ts';
import { type CheckOptions, checkSync } from '../check.ts';
import type { Model } from '../model.ts';
import { operationOf } from '../tables/classes.ts';
import { selectRows } from './prefix.ts';
import { reachableStates } from './reachable.ts';
import { withWriters } from './reason.ts';
import { type Patience, Situations } from './situations.ts';

/** Rows, ascending, and whether it is certain that none of them can be left out. */
export interface SmallestRows {
  readonly rows: readonly number[];
  readonly isSmallest: boolean;
}

/** Checks for one conflict, and configurations in each of them. */
const CHECKS_MAX = 300;
const CONFIGURATIONS_MAX = 20_000;

/**
 * The smallest part of a conflict that a procedure named: rows that are illegal whatever other
 * operations there are. Where the numbers decide (counters), the procedure has left nothing to take
 * out.
 */
export function smallestOf<State>(
  part: OperationColumns,
  model: Model<State>,
  conflict: readonly number[],
  limits: CheckOptions,
): SmallestRows {
  if (model.shape?.kind === 'counter') return { rows: conflict, isSmallest: true };
  if (isPastDeadline(limits)) return { rows: conflict, isSmallest: false };
  const options = { ...limits, allowEmpty: true, configurationsMax: CONFIGURATIONS_MAX };
  const observes = (row: number) => model.observes?.(operationOf(part, row)) === true;
  const contradict = (kept: readonly number[]) => {
    const known = new Set(kept);
    const all = conflict.filter((row) => known.has(row) || !observes(row));
    const columns = selectRows(part, all);
    for (let row = 0; row < all.length; row++) {
      if (known.has(all[row] as number) || columns.outcome[row] === OUTCOME_FAIL) continue;
      columns.outcome[row] = OUTCOME_INFO;
      columns.return[row] = Infinity;
      columns.output[row] = -1;
    }
    return checkSync(columns, model, options).verdict === 'invalid';
  };
  // Who wrote a newer value says more than who read it; the last read is what it is about.
  const last = conflict.findLast(observes);
  const fewer = conflict.filter((row) => row === last || !observes(row));
  return withoutSpare(contradict(fewer) ? fewer : conflict, CHECKS_MAX, contradict, limits);
}

/** Steps for all searches together; a few seconds at most. */
const STEPS_MAX = 500_000;
/** Operations before the failing return among which a contradiction is looked for; then all. */
const LATEST = [60, 400];
/** From this many operations on, a search from the start of the prefix is the last resort. */
const LONG_PREFIX = 500;

/**
 * The smallest set in a history that ends with a return at which it breaks. What is taken out may
 * have happened in its own time; of what came long before, only the states count that the object
 * can have been in. `undefined` where that takes too long.
 */
export function smallestIn<State>(
  prefix: OperationColumns,
  model: Model<State>,
  limits: CheckOptions = {},
): SmallestRows | undefined {
  const atEnd = prefix.size > LONG_PREFIX ? smallestAtEnd(prefix, model, limits) : undefined;
  if (atEnd !== undefined) return atEnd;
  const patience: Patience = { steps: STEPS_MAX, isOver: () => isPastDeadline(limits) };
  const situations = new Situations(prefix, model, patience);
  if (!situations.isSmall) return undefined;
  for (const count of [...LATEST, Infinity]) {
    const first = Math.max(0, prefix.size - count);
    const since = first === 0 ? -Infinity : (prefix.call[first - 1] as number);
    const states = first === 0 ? [0] : situations.statesUntil(since);
    if (states === undefined) return undefined;
    const found = smallestFrom(prefix, first, patience, (kept) =>
      situations.contradict(states, since, new Set(kept)),
    );
    if (found !== undefined || first === 0 || patience.steps <= 0) return found;
  }
  return undefined;
}

/** For a model with few states: the last operations contradict one another in all of them. */
function smallestAtEnd<State>(
  prefix: OperationColumns,
  model: Model<State>,
  limits: CheckOptions,
): SmallestRows | undefined {
  const reachable = reachableStates(prefix, model);
  if (reachable === undefined) return undefined;
  const patience: Patience = { steps: STEPS_MAX, isOver: () => isPastDeadline(limits) };
  for (const count of [20, ...LATEST]) {
    const since = prefix.call[prefix.size - count - 1] as number;
    const rows = Array.from(prefix.return.keys()).filter(
      (row) => (prefix.return[row] as number) >= since,
    );
    const end = selectRows(prefix, rows);
    const situations = new Situations(end, model, patience);
    if (!situations.isSmall) return undefined;
    const states = reachable.map((state) => situations.numberOf(state));
    const found = smallestFrom(end, end.size - count, patience, (kept) =>
      situations.contradict(states, since, new Set(kept)),
    );
    if (found !== undefined)
      return { ...found, rows: found.rows.map((row) => rows[row] as number) };
  }
  return undefined;
}

/** `undefined` unless the rows from `first` on contradict one another. */
function smallestFrom(
  columns: OperationColumns,
  first: number,
  patience: Patience,
  contradict: (kept: readonly number[]) => boolean,
): SmallestRows | undefined {
  const { size, outcome } = columns;
  const latest = Array.from({ length: size - first }, (_, i) => first + i).filter(
    (row) => outcome[row] !== OUTCOME_INFO && outcome[row] !== OUTCOME_FAIL,
  );
  if (!contradict(latest)) return undefined;
  const { rows } = withoutSpare(latest, Infinity, contradict, {});
  const writers = withWriters(columns, rows).filter(
    (row) => latest.includes(row) && !rows.includes(row),
  );
  return { rows: besideWriters(rows, writers, contradict), isSmallest: patience.steps > 0 };
}

/** An explanation also lists these writers, and one of them can make its reader unnecessary. */
function besideWriters(
  rows: readonly number[],
  writers: readonly number[],
  contradict: (kept: readonly number[]) => boolean,
): readonly number[] {
  if (writers.length === 0) return rows;
  const beside = (kept: readonly number[]): number[] => [...kept, ...writers].sort((a, b) => a - b);
  const needed = withoutSpare(rows, Infinity, (kept) => contradict(beside(kept)), {}).rows;
  if (needed.length === rows.length) return rows;
  return withoutSpare(beside(needed), Infinity, contradict, {}).rows;
}

function withoutSpare(
  rows: readonly number[],
  checksMax: number,
  contradict: (kept: readonly number[]) => boolean,
  limits: CheckOptions,
): SmallestRows {
  const judge = (kept: readonly number[]): Verdict => {
    if (!isPastDeadline(limits) && contradict(kept)) return 'invalid';
    return isPastDeadline(limits) ? 'unknown' : 'valid';
  };
  const { kept, isSmallest } = smallestSet(rows, checksMax, judge);
  return { rows: kept, isSmallest };
}
