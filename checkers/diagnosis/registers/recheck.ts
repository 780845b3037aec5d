// Runs the linearizability checker on edited steps, within the budget of a diagnosis.

import { type OperationColumns, OUTCOME_INFO } from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import {
  type CheckOptions,
  checkSync,
  type LinearizabilityResult,
} from '../../linearizable/check.ts';
import { failingRowOf } from '../../linearizable/explain/explain.ts';
import type { DiagnosisBudget } from '../classifier.ts';
import { withUniqueValues } from './renaming.ts';
import { isFailed, type Semantics, type Step } from './steps.ts';

/** The budget ended before a check was decided. */
export class OutOfBudget extends Error {}

/** A few seconds of search. Unlike the deadline, it ends a hard check alike on every machine. */
const CONFIGURATIONS_MAX = 5_000_000;

/** A search reports at least 2,048 configurations, which should cost about as much as one window. */
const CONFIGURATIONS_PER_EVENT = 16;

export class Rechecker {
  readonly #semantics: Semantics;
  readonly #budget: DiagnosisBudget & CheckOptions;

  constructor(semantics: Semantics, budget: DiagnosisBudget) {
    this.#semantics = semantics;
    this.#budget = { ...budget, allowEmpty: true, configurationsMax: CONFIGURATIONS_MAX };
  }

  /** Accounts for work other than a check. */
  spend(events: number): void {
    if (!this.#budget.spend(events)) throw new OutOfBudget();
  }

  check(columns: OperationColumns): LinearizabilityResult {
    this.spend(columns.size);
    const result = checkSync(columns, this.#semantics.model, this.#budget);
    if (result.verdict === 'unknown') throw new OutOfBudget();
    this.#budget.spend(result.statistics.configurations / CONFIGURATIONS_PER_EVENT);
    return result;
  }

  isValid(steps: readonly Step[]): boolean {
    const sorted = steps.toSorted(byCall);
    const { family, initial } = this.#semantics;
    const renamed = family === 'register' ? withUniqueValues(sorted, initial) : undefined;
    return [renamed, sorted].some(
      (each) => each && this.check(this.#columnsOf(each)).verdict === 'valid',
    );
  }

  /** The step whose end completes the shortest invalid prefix. Undefined if the steps are valid. */
  firstFailure(steps: readonly Step[]): Step | undefined {
    const sorted = steps.toSorted(byCall);
    const columns = this.#columnsOf(sorted);
    const result = this.check(columns);
    if (result.verdict !== 'invalid') return undefined;
    const { model, family } = this.#semantics;
    // etcd's search looks ahead, so it can stop before the step that is to blame.
    const located = family === 'etcd' ? { ...result, failingRow: -1 } : result;
    const row = failingRowOf(columns, model, located, this.#budget);
    // After the deadline, the row is only an upper bound.
    this.spend(columns.size);
    return sorted[row];
  }

  #columnsOf(steps: readonly Step[]): OperationColumns {
    const size = steps.length;
    const functions: string[] = [];
    // Allocating a buffer costs as much as checking a short window, so the columns share two.
    const integers = new Int32Array(5 * size).fill(ABSENT);
    const times = new Float64Array(2 * size);
    const part = (at: number): Int32Array => integers.subarray(at * size, (at + 1) * size);
    const line = part(0);
    const columns: OperationColumns = {
      size,
      process: line,
      f: new Uint8Array(size),
      key: part(1),
      input: part(2),
      input2: part(3),
      output: part(4),
      call: times.subarray(0, size),
      return: times.subarray(size),
      outcome: new Uint8Array(size),
      line,
      returnLine: line,
      functions,
      keys: this.#semantics.columns.keys,
      values: this.#semantics.columns.values,
    };
    steps.forEach((step, row) => {
      const known = functions.indexOf(step.f);
      line[row] = row;
      columns.f[row] = known < 0 ? functions.push(step.f) - 1 : known;
      columns.input[row] = step.input;
      columns.input2[row] = step.input2;
      columns.output[row] = step.output;
      columns.call[row] = step.call;
      columns.return[row] = step.end;
      columns.outcome[row] = step.outcome;
    });
    return columns;
  }
}

/** The step as one that may take effect at any time after its call, or never. */
export function optional(step: Step): Step {
  return { ...step, output: ABSENT, end: Infinity, outcome: OUTCOME_INFO };
}

function byCall(a: Step, b: Step): number {
  return a.call - b.call;
}

/** The steps as they were known when `last` ended. Steps that end together end in call order. */
export function upTo(steps: readonly Step[], last: Step): Step[] {
  const known: Step[] = [];
  for (const step of steps) {
    if (step.end < last.end || (step.end === last.end && step.row <= last.row)) known.push(step);
    else if (step.call <= last.end && !step.isRead && !isFailed(step)) known.push(optional(step));
  }
  return known;
}
