// The violation to explain, and how to recognise it in a variant of the run. A run may have several
// violations with different causes, and any change to a run shifts its times and values.

import type { TimedViolation } from '../timed-violations.ts';

/** Any change shifts a run's times, so its violation may occur this much later in a variant. */
export const SLACK_NS = 1e9;
/** The same, for a branch that differs in one message shortly before the violation. */
const NARROW_SLACK_NS = 1e8;

export class Target {
  readonly shown: TimedViolation;
  readonly #others: readonly TimedViolation[];

  /** `all` are the violations of the original run. */
  constructor(shown: TimedViolation, all: readonly TimedViolation[]) {
    this.shown = shown;
    this.#others = all.filter((each) => !isSame(each, shown));
  }

  isUnchangedIn(found: readonly TimedViolation[]): boolean {
    return found.some((each) => isSame(each, this.shown));
  }

  /** Whether a branch fails. A narrow match also requires the same key, and nearly the same time. */
  failsIn(found: readonly TimedViolation[], isNarrow: boolean): boolean {
    return this.#similar(found).some(
      ({ key, time }) =>
        !isNarrow || (key === this.shown.key && time <= this.shown.time + NARROW_SLACK_NS),
    );
  }

  /** Whether a complete run has it at about the same time, or earlier on the same key. */
  recursIn(found: readonly TimedViolation[]): boolean {
    const { shown } = this;
    return this.#similar(found).some(
      ({ key, time }) =>
        time <= shown.time + SLACK_NS && (key === shown.key || time >= shown.time - SLACK_NS),
    );
  }

  /** A variant inherits the other violations of the run, which say nothing about this one. */
  #similar(found: readonly TimedViolation[]): readonly TimedViolation[] {
    return found.filter(
      (each) =>
        each.signature === this.shown.signature &&
        !this.#others.some((other) => isSame(other, each)),
    );
  }
}

function isSame(a: TimedViolation, b: TimedViolation): boolean {
  return a.signature === b.signature && a.key === b.key && a.time === b.time;
}
