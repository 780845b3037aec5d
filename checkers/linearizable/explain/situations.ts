// Whether some operations contradict one another whatever the others did. Those others are known to
// exist and no more: each may have happened or not, in its own time and with any result. So what is
// found is a proof by itself, and it stays one when more is left open: taking operations out one by
// one leads to a smallest set.
//
// It is a breadth-first search from return to return over situations: a state, and which pending
// operations have taken effect. A situation is dropped where another is the same but for fewer
// operations that need not have happened.

import { OUTCOME_FAIL, OUTCOME_INFO, OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import type { Model, Operation } from '../model.ts';
import type { CheckedColumns } from '../tables/checked-columns.ts';
import { operationOf } from '../tables/classes.ts';
import { NameNumbers } from '../tables/name-numbers.ts';

/** Pending operations are bits of a number. */
const PENDING_MAX = 30;

/** A state by its number, which pending operations count and have happened, and which others. */
interface Situation {
  readonly state: number;
  readonly known: number;
  readonly open: number;
}

interface Subject {
  readonly row: number;
  readonly told: Operation;
  /** The same with any result; `undefined` for what only observes. */
  readonly untold: Operation | undefined;
  readonly bit: number;
}

/** Steps that are left to look at, over several searches. */
export interface Patience {
  steps: number;
  /** Whether the time has run out, which uses up the steps. */
  readonly isOver?: () => boolean;
}

export class Situations<State> {
  readonly #columns: CheckedColumns;
  readonly #model: Model<State>;
  readonly #patience: Patience;
  readonly #subjects = new Map<number, Subject>();
  readonly #states: State[] = [];
  readonly #numbers = new NameNumbers();
  readonly #steps = new Map<Operation, Map<number, number>>();
  /** Calls and returns in order of time: twice the row, one more for a return. */
  readonly #events: readonly number[];
  /** False where more is pending at a time than can be looked at. */
  readonly isSmall: boolean;

  /** `columns`: a partition, cut off at the return of interest. */
  constructor(columns: CheckedColumns, model: Model<State>, patience: Patience) {
    this.#columns = columns;
    this.#model = model;
    this.#patience = patience;
    this.numberOf(model.initial());
    const events: number[] = [];
    for (let row = 0; row < columns.size; row++) {
      const outcome = columns.outcome[row];
      if (outcome === OUTCOME_FAIL || (outcome === OUTCOME_REFUSED && model.strict !== true))
        continue;
      events.push(2 * row);
      if (outcome !== OUTCOME_INFO) events.push(2 * row + 1);
    }
    const moment = (event: number) =>
      (event & 1) === 0 ? columns.call[event >> 1] : columns.return[event >> 1];
    events.sort(
      (a, b) => (moment(a) as number) - (moment(b) as number) || (a & 1) - (b & 1) || a - b,
    );
    this.#events = events;
    this.isSmall = this.#takeBits();
  }

  /**
   * All states that the object can have been in until `moment`, the initial one among them;
   * `undefined` where that takes too long.
   */
  statesUntil(moment: number): readonly number[] | undefined {
    const met = new Set([0]);
    const left = this.#run([0], -Infinity, moment, () => true, met);
    return left === undefined ? undefined : [...met];
  }

  /**
   * Whether the operations in `kept` contradict one another: those called after `since`, where the
   * object was in one of `states`.
   */
  contradict(states: readonly number[], since: number, kept: ReadonlySet<number>): boolean {
    return this.#run(states, since, Infinity, (row) => kept.has(row))?.length === 0;
  }

  #run(
    states: readonly number[],
    since: number,
    until: number,
    isKept: (row: number) => boolean,
    met?: Set<number>,
  ): readonly Situation[] | undefined {
    let now: readonly Situation[] = states.map((state) => ({ state, known: 0, open: 0 }));
    const pending = new Set<Subject>();
    const { call, return: returned } = this.#columns;
    for (const event of this.#events) {
      const row = event >> 1;
      const subject = this.#subjects.get(row) as Subject;
      const moment = ((event & 1) === 0 ? call[row] : returned[row]) as number;
      if (moment > until) break;
      const counts =
        isKept(row) && (call[row] as number) > since && this.#columns.outcome[row] !== OUTCOME_INFO;
      if ((event & 1) === 0) {
        if (counts || subject.untold !== undefined) pending.add(subject);
        continue;
      }
      if (moment <= since || !pending.has(subject)) {
        pending.delete(subject);
        continue;
      }
      if (this.#patience.isOver?.()) this.#patience.steps = 0;
      const reached = this.#reach(now, pending, isKept, since, met);
      if (reached === undefined) return undefined;
      pending.delete(subject);
      const bit = ~subject.bit;
      const after = counts ? reached.filter(({ known }) => (known & subject.bit) !== 0) : reached;
      now = distinct(
        after.map(({ state, known, open }) => ({ state, known: known & bit, open: open & bit })),
      );
      if (now.length === 0) return now;
    }
    return now;
  }

  /** All situations that pending operations lead to. */
  #reach(
    from: readonly Situation[],
    pending: ReadonlySet<Subject>,
    isKept: (row: number) => boolean,
    since: number,
    met: Set<number> | undefined,
  ): readonly Situation[] | undefined {
    const reached = new Antichains();
    const waiting = [...from];
    for (const each of from) reached.add(each);
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      met?.add(next.state);
      for (const { row, told, untold, bit } of pending) {
        if (((next.known | next.open) & bit) !== 0) continue;
        if (this.#patience.steps-- <= 0) return undefined;
        const counts =
          isKept(row) && (this.#columns.call[row] as number) > since && told.outcome !== 'info';
        const operation = counts ? told : untold;
        if (operation === undefined) continue;
        const state = this.#step(next.state, operation);
        if (state < 0 || (state === next.state && !counts)) continue;
        const { known, open } = next;
        const after = counts
          ? { state, known: known | bit, open }
          : { state, known, open: open | bit };
        if (reached.add(after)) waiting.push(after);
      }
    }
    return reached.all();
  }

  #step(state: number, operation: Operation): number {
    let steps = this.#steps.get(operation);
    if (steps === undefined) {
      steps = new Map();
      this.#steps.set(operation, steps);
    }
    let next = steps.get(state);
    if (next === undefined) {
      const after = this.#model.step(this.#states[state] as State, operation);
      next = after === undefined ? -1 : this.numberOf(after);
      steps.set(state, next);
    }
    return next;
  }

  numberOf(state: State): number {
    const name = this.#model.identify?.(state) ?? JSON.stringify(state);
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.#states.length);
    return this.#states.push(state) - 1;
  }

  /** Gives operations that overlap different bits; false where there are too few. */
  #takeBits(): boolean {
    const free = Array.from({ length: PENDING_MAX }, (_, i) => 1 << i);
    for (const event of this.#events) {
      const row = event >> 1;
      const known = this.#subjects.get(row);
      if (known !== undefined) {
        free.push(known.bit);
        continue;
      }
      const bit = free.pop();
      if (bit === undefined) return false;
      const told = operationOf(this.#columns, row);
      const observes = this.#model.observes?.(told) === true;
      const untold = observes
        ? undefined
        : { ...told, output: undefined, outcome: 'info' as const };
      this.#subjects.set(row, { row, told, untold, bit });
    }
    return true;
  }
}

/** Situations of which none is the same as another but for more operations that are open. */
class Antichains {
  readonly #open = new Map<number, number[]>();

  /** False where one that is there already says as much. */
  add({ state, known, open }: Situation): boolean {
    const key = state * 2 ** PENDING_MAX + known;
    const there = this.#open.get(key);
    if (there === undefined) {
      this.#open.set(key, [open]);
      return true;
    }
    if (there.some((fewer) => (fewer & open) === fewer)) return false;
    this.#open.set(key, [...there.filter((more) => (more & open) !== open), open]);
    return true;
  }

  all(): Situation[] {
    return [...this.#open].flatMap(([key, all]) => {
      const state = Math.floor(key / 2 ** PENDING_MAX);
      return all.map((open) => ({ state, known: key - state * 2 ** PENDING_MAX, open }));
    });
  }
}

function distinct(situations: readonly Situation[]): readonly Situation[] {
  const all = new Antichains();
  for (const each of situations) all.add(each);
  return all.all();
}
