// The history of one key under the assumptions made so far, and short windows of it. Candidates are
// checked in a window, so an anomaly costs the same in a long history as in a short one.

import { OUTCOME_INFO, OUTCOME_OK, OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import { groupBy } from '../../group-by.ts';
import { optional } from './recheck.ts';
import { type Edit, isFailed, isOk, type Semantics, type Step } from './steps.ts';

/** Successful steps on each side of an anomaly in which to look for its cause and its effects. */
export const NEARBY = 12;

/** Returns the steps to check for a part of the history, after one more edit. */
export type Window = (edit: Edit) => Step[];

export class KeyHistory {
  readonly semantics: Semantics;
  /** In call order, without edits. */
  readonly steps: readonly Step[];
  /** Every write sets the whole state, so a window can start at any of them. */
  readonly isOverwritten: boolean;
  readonly isWindowed: boolean;
  readonly #writers: Map<number, Step[]>;
  readonly #indeterminate: readonly Step[];
  /** By position: the latest end of a completed step up to there. */
  readonly #latestEnd: Float64Array;
  readonly #removed = new Set<Step>();
  /** Assumed steps, by the position of the failure that they explain. They end no later than it. */
  readonly #added = new Map<number, Step[]>();

  /** Unless `isWindowed`, each window starts with the first step. */
  constructor(semantics: Semantics, rows: Int32Array, isWindowed: boolean) {
    const steps: Step[] = [];
    for (const row of rows) {
      const step = semantics.stepAt(row);
      if (!step.isRead || isOk(step)) steps.push(step);
    }
    this.semantics = semantics;
    this.isOverwritten =
      semantics.canAssign && steps.every(({ isRead, sets }) => isRead || sets !== ABSENT);
    this.isWindowed = isWindowed && this.isOverwritten;
    this.steps = this.isOverwritten ? withObservedWrites(steps, semantics.initial) : steps;
    const writes = this.steps.filter(({ isRead }) => !isRead);
    this.#writers = groupBy(writes, ({ sets }) => sets);
    this.#indeterminate = writes.filter(({ outcome }) => outcome === OUTCOME_INFO);
    this.#latestEnd = new Float64Array(steps.length);
    let latest = -Infinity;
    this.steps.forEach(({ end }, at) => {
      if (end !== Infinity) latest = Math.max(latest, end);
      this.#latestEnd[at] = latest;
    });
  }

  /** The last few steps with any outcome that set this value and were called by `time`. */
  writersOf(value: number, time: number): readonly Step[] {
    const writers = this.#writers.get(value) ?? [];
    const end = firstWhere(writers.length, (at) => (writers[at] as Step).call > time);
    return writers.slice(Math.max(0, end - NEARBY), end);
  }

  positionOf({ row }: Step): number {
    return firstWhere(this.steps.length, (at) => (this.steps[at] as Step).row >= row);
  }

  /** The position of the first step that is called after `time`. */
  positionAfter(time: number): number {
    return firstWhere(this.steps.length, (at) => (this.steps[at] as Step).call > time);
  }

  /** The position of the first step that completes at or after `time`. */
  firstOpenAt(time: number): number {
    return firstWhere(this.steps.length, (at) => (this.#latestEnd[at] as number) >= time);
  }

  /** The position that is `NEARBY` successful steps away. */
  nearby(position: number, direction: 1 | -1): number {
    let at = position;
    for (let left = NEARBY; left > 0; at += direction) {
      const step = this.steps[direction > 0 ? at : at - 1];
      if (step === undefined) break;
      if (isOk(step) && this.has(step)) left--;
    }
    return at;
  }

  has(step: Step): boolean {
    return !this.#removed.has(step);
  }

  /** The steps at these positions that no edit removed. */
  between(from: number, to: number): Step[] {
    return this.steps.slice(from, to).filter((step) => this.has(step));
  }

  apply({ remove, add }: Edit, failure: Step): void {
    for (const step of remove) this.#removed.add(step);
    const at = this.positionOf(failure);
    this.#added.set(at, [...(this.#added.get(at) ?? []), ...add]);
    for (const step of add) {
      // A refused write that took effect is the source of its value from now on.
      const writers = this.#writers.get(step.sets) ?? [];
      const index = firstWhere(writers.length, (each) => (writers[each] as Step).row >= step.row);
      const writer = writers[index];
      if (writer?.row === step.row && remove.includes(writer)) writers[index] = step;
    }
  }

  /**
   * The window starts at an earlier write, and ignores what steps at its borders saw. It can
   * therefore miss an anomaly, so only the window of all positions proves that the key is valid.
   */
  window(from: number, to: number): Window {
    const anchor = this.#anchorBefore(from);
    const first = anchor === undefined ? 0 : this.firstOpenAt(anchor.call);
    const start = anchor?.call ?? -Infinity;
    const known = anchor?.end ?? -Infinity;
    const until = this.steps[to]?.call ?? Infinity;
    const steps: Step[] = [];
    for (let at = first; at < to; at++) {
      const step = this.steps[at] as Step;
      const isEarlier = (step.end === Infinity ? step.call : step.end) < start;
      if (step !== anchor && !isEarlier && this.has(step)) steps.push(step);
      const added = this.#added.get(at);
      if (added !== undefined) steps.push(...added.filter((each) => this.has(each)));
    }
    const prelude = anchor === undefined ? [] : this.#prelude(anchor, steps);
    const isStrict = this.semantics.model.strict === true;
    return ({ remove, add }) => {
      const removed = new Set(remove);
      const edited = [...prelude];
      for (const step of steps.concat(add)) {
        if (removed.has(step) || step.end < start) continue;
        if (isFailed(step) && !(isStrict && step.outcome === OUTCOME_REFUSED)) continue;
        if (step.call > known && step.end < until) edited.push(step);
        else if (step.isRead || isFailed(step)) continue;
        else if (step.end >= until) edited.push(optional(step));
        else edited.push(this.#unconditional(step));
      }
      return edited;
    };
  }

  #anchorBefore(position: number): Step | undefined {
    if (!this.isWindowed) return undefined;
    const call = this.steps[position]?.call ?? Infinity;
    for (let at = position - 1; at >= 0; at--) {
      const step = this.steps[at] as Step;
      if (isOk(step) && !step.isRead && step.end < call && this.has(step)) return step;
    }
    return undefined;
  }

  /** The anchor's value, and the earlier indeterminate writes that `steps` may need. */
  #prelude(anchor: Step, steps: readonly Step[]): Step[] {
    const all = this.#indeterminate;
    const count = firstWhere(all.length, (at) => (all[at] as Step).call >= anchor.call);
    const seen = new Set(steps.map(({ sees }) => sees));
    const needed = new Set<Step>();
    // Any write can explain a refusal.
    let spare = steps.filter(({ outcome }) => outcome === OUTCOME_REFUSED).length;
    for (let size = -1; size < seen.size;) {
      size = seen.size;
      for (let at = count - 1; at >= 0; at--) {
        const step = all[at] as Step;
        const isSpare = spare > 0 && step.sees === ABSENT && !seen.has(step.sets);
        if (isSpare) spare--;
        else if (!seen.has(step.sets) && (step.sees === ABSENT || !seen.has(step.sees))) continue;
        needed.add(step);
        seen.add(step.sees);
      }
    }
    return [this.#unconditional(anchor), ...needed];
  }

  #unconditional(write: Step): Step {
    return write.sees === ABSENT ? write : this.semantics.assignment(write.sets, write);
  }

  /** A time before every call. Times in nanoseconds can be too large for subtracting 1. */
  get timeBefore(): number {
    return Math.min(0, 2 * (this.steps[0]?.call ?? 0)) - 1;
  }
}

/**
 * An indeterminate write of a unique value took effect before the first read of that value ended.
 * Stating this changes no verdict, and keeps a later window from using the write again.
 */
function withObservedWrites(steps: readonly Step[], initial: number): readonly Step[] {
  const values = new Map<number, { writers: number; seenBy: number }>();
  for (const { outcome, sets } of steps) {
    if (outcome === OUTCOME_INFO && sets !== initial)
      values.set(sets, { writers: 0, seenBy: Infinity });
  }
  if (values.size === 0) return steps;
  for (const step of steps) {
    const written = values.get(step.sets);
    if (written !== undefined) written.writers++;
    const seen = values.get(step.sees);
    if (seen !== undefined && isOk(step)) seen.seenBy = Math.min(seen.seenBy, step.end);
  }
  return steps.map((step) => {
    const value = values.get(step.sets);
    if (value?.writers !== 1 || value.seenBy === Infinity || value.seenBy < step.call) return step;
    return { ...step, end: value.seenBy, outcome: OUTCOME_OK };
  });
}

/** Binary search. `isMet` is false up to some index, and true from there on. */
function firstWhere(length: number, isMet: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isMet(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
