// Finds few operations that are illegal by themselves. Deleting writers to get there would be
// unsound, so there are three ways: the procedure's own conflict (made elsewhere), a value that was
// certainly overwritten, and otherwise the failing prefix after the last moment of rest, without
// the observers that are not needed.

import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_INFO,
  OUTCOME_OK,
} from '../../../src/history/columns.ts';
import { isPastDeadline } from '../../time-left.ts';
import { type CheckOptions, checkSync } from '../check.ts';
import { needed, proves, written } from '../decide/overwritten.ts';
import { describeState, type Model, withArticle } from '../model.ts';
import { operationOf } from '../tables/classes.ts';
import { conflictOfOwners } from './lock-owners.ts';
import { prefixUntil, selectRows } from './prefix.ts';
import { type Rest, restsOf } from './rest.ts';
import { smallestIn, smallestOf } from './smallest.ts';

export interface Core {
  /** Rows of the partition, ascending. */
  readonly rows: readonly number[];
  readonly reason: string;
  readonly selfContained: boolean;
  /** Whether it is certain that none of them can be left out. */
  readonly isSmallest: boolean;
}

/** Characters of a state in a sentence. */
const STATE_MAX = 120;
/** Checks spent on leaving observers out. */
const CHECKS_MAX = 200;
/** A larger set takes hundreds of long checks to shrink, and remains too large to read. */
const SHRUNK_ROWS_MAX = 1_000;

/** The core of a partition whose shortest failing prefix ends with the return of `failing`. */
export function coreOf<State>(
  part: OperationColumns,
  model: Model<State>,
  failing: number,
  limits: CheckOptions,
): Core {
  return (
    staleValue(part, model, failing) ??
    smallestCore(part, model, failing, limits) ??
    withoutObservers(part, model, failing, limits)
  );
}

/**
 * A register's value that was read after it had certainly been overwritten: every operation that
 * writes the value and could come before the read returned before some operation was called that
 * proves another value, and that one had returned before the read was called. Illegal whatever
 * other operations there are.
 */
export function staleValue<State>(
  part: OperationColumns,
  model: Model<State>,
  failing: number,
): Core | undefined {
  if (model.shape?.kind !== 'register') return undefined;
  const wanted = needed(part, failing);
  if (wanted === undefined || part.outcome[failing] !== OUTCOME_OK) return undefined;
  const call = part.call[failing] as number;
  const initial = part.values.intern(model.shape.initial);
  let latest = wanted === initial ? -Infinity : Number.NaN;
  let writer = failing;
  for (let row = 0; row < part.size; row++) {
    const isLater = (part.call[row] as number) > (part.return[failing] as number);
    const returned = part.return[row] as number;
    if (written(part, row) !== wanted || isLater || returned <= latest) continue;
    latest = returned;
    writer = row;
  }
  if (Number.isNaN(latest)) {
    return {
      rows: [failing],
      reason: 'it observed a value that was never written',
      selfContained: true,
      isSmallest: true,
    };
  }
  const isBetween = (called: number, row: number): boolean =>
    called > latest && (part.return[row] as number) < call && proves(part, row, wanted);
  const write = part.call.findIndex(
    (called, row) => isBetween(called, row) && written(part, row) !== undefined,
  );
  const newer = write >= 0 ? write : part.call.findIndex(isBetween);
  if (newer < 0) return undefined;
  const rows = new Set([writer, newer, failing]);
  // A read proves another value only together with who wrote that.
  const other = needed(part, newer);
  const source = part.call.findIndex((_, row) => written(part, row) === other);
  if (other !== undefined && source >= 0) rows.add(source);
  return {
    rows: [...rows].sort((a, b) => a - b),
    reason: 'the value had been overwritten before this operation was called',
    selfContained: true,
    isSmallest: true,
  };
}

/** The smallest set among the last operations before the failing one. */
function smallestCore<State>(
  part: OperationColumns,
  model: Model<State>,
  failing: number,
  limits: CheckOptions,
): Core | undefined {
  if (isPastDeadline(limits)) return undefined;
  const { columns, rows } = prefixUntil(part, part.return[failing] as number);
  const hasOwners = model.recipe?.name === 'owned-lock';
  const found =
    (hasOwners ? conflictOfOwners(columns, model, limits) : undefined) ??
    smallestIn(columns, model, limits);
  if (found === undefined) return undefined;
  return {
    rows: found.rows.map((row) => rows[row] as number),
    reason: `no order of these operations is valid for ${withArticle(model.name)}, regardless of the other operations`,
    selfContained: true,
    isSmallest: found.isSmallest,
  };
}

/** Moments of rest that are tried as a beginning, the last one first. */
const RESTS_MAX = 8;

/**
 * The failing prefix from a moment of rest on, with observers left out in ever smaller groups while
 * it stays illegal. What came before that moment is summed up by the state that the object was
 * certainly in.
 */
function withoutObservers<State>(
  part: OperationColumns,
  model: Model<State>,
  failing: number,
  limits: CheckOptions,
): Core {
  if (isPastDeadline(limits)) return failingAlone(failing);
  const prefix = prefixUntil(part, part.return[failing] as number);
  const { columns } = prefix;
  const observes = (row: number) => model.observes?.(operationOf(columns, row)) === true;
  const isObserver = (row: number) => columns.outcome[row] !== OUTCOME_INFO && observes(row);
  // What only observes and had not returned by then says nothing.
  const relevant = Array.from(columns.outcome.keys()).filter((row) =>
    columns.outcome[row] === OUTCOME_INFO ? !observes(row) : columns.outcome[row] !== OUTCOME_FAIL,
  );
  let checks = 0;
  const isIllegal = (rows: readonly number[], by: Model<State>) => {
    checks++;
    return checkSync(selectRows(columns, rows), by, limits).verdict === 'invalid';
  };
  const rest = restsOf(columns, model)
    .slice(-RESTS_MAX)
    .reverse()
    .find(({ row }) => {
      return (
        row > 0 &&
        isIllegal(
          relevant.filter((each) => each >= row),
          model,
        )
      );
    });
  let kept = rest === undefined ? relevant : relevant.filter((row) => row >= rest.row);
  // By themselves, and after what came before: else another contradiction might be shown than there
  // is.
  const after = rest === undefined ? model : beginningWith(model, rest.state);
  const stillIllegal = (rows: readonly number[]) =>
    isIllegal(rows, model) && isIllegal(rows, after);
  if (kept.length > SHRUNK_ROWS_MAX) return failingAlone(failing);
  const observers = kept.filter((row) => isObserver(row) && prefix.rows[row] !== failing);
  for (let size = observers.length; size >= 1 && checks < CHECKS_MAX; size = Math.floor(size / 2)) {
    for (let at = 0; at < observers.length && checks < CHECKS_MAX; at += size) {
      const group = new Set(observers.slice(at, at + size));
      const fewer = kept.filter((row) => !group.has(row));
      if (fewer.length < kept.length && stillIllegal(fewer)) kept = fewer;
    }
  }
  // What came before a moment of rest is not among the rows, so a whole prefix alone can be cut.
  const found =
    rest === undefined
      ? smallestOf(columns, model, kept, limits)
      : { rows: kept, isSmallest: false };
  return {
    rows: found.rows.map((row) => prefix.rows[row] as number),
    reason: `no order of these operations respects both real time and the model${summedUp(model, rest)}`,
    selfContained: true,
    isSmallest: found.isSmallest,
  };
}

/** If no small conflict was found: the operation that cannot follow the earlier ones. */
function failingAlone(failing: number): Core {
  const reason = 'no valid order of the earlier and concurrent operations allows it';
  return { rows: [failing], reason, selfContained: false, isSmallest: false };
}

/** The model without what it says about histories that begin with its own initial state. */
function beginningWith<State>(model: Model<State>, state: State): Model<State> {
  const { shape: _shape, specialize: _specialize, recipe: _recipe, ...rest } = model;
  return { ...rest, initial: () => state };
}

function summedUp<State>(model: Model<State>, rest: Rest<State> | undefined): string {
  if (rest === undefined) return '';
  const state = describeState(model, rest.state);
  const shown = state.length > STATE_MAX ? `${state.slice(0, STATE_MAX)}…` : state;
  return `; just before them the ${model.name} must have been ${shown}`;
}
