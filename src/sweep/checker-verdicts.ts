// The verdict of each checker over all runs of a sweep. A checker that could not decide a run stays
// `unknown` until other runs have decided that run's faults.

import type { Verdict } from '../../checkers/checker.ts';
import { RECOVERY } from '../../checkers/recovery.ts';
import type { RunResults } from '../results/run.ts';
import { keyOf } from '../run/points/selection.ts';
import { isRecoveryUndecided } from '../verdict/assess/causes.ts';
import { type IdleCheckers, idleCheckersOf } from '../verdict/idle-checkers.ts';
import type { Ledger } from './ledger.ts';
import type { FinishedRun } from './sweep-runs.ts';
import type { SweepResults, SweepRun } from './types.ts';
import { faultsOf } from './violations.ts';

const CONTROL = 'control';

export class CheckerVerdicts {
  readonly #ledger: Ledger;
  readonly #isViolated = new Map<string, boolean>();
  /** By checker: faults as `POINT-ID:EFFECT`, `CONTROL`, and the names of unexplained runs. */
  readonly #undecided: Map<string, readonly string[]>;
  /** The checkers that have had nothing to check in any run, with the reason. */
  readonly #idle: Map<string, string>;

  constructor(ledger: Ledger, stored: SweepResults | null) {
    this.#ledger = ledger;
    this.#idle = new Map(Object.entries(stored?.idleCheckers ?? {}));
    this.#undecided = new Map(Object.entries(stored?.resume?.undecided ?? {}));
    for (const [name, verdict] of Object.entries(stored?.checkers ?? {})) {
      this.#isViolated.set(name, verdict === 'invalid');
      if (verdict === 'unknown' && !this.#undecided.has(name)) this.#undecided.set(name, [CONTROL]);
    }
  }

  observe(run: FinishedRun, purpose: SweepRun['purpose']): void {
    const keys = this.#subjectsOf(run, purpose);
    const idle = new Map(Object.entries(idleCheckersOf(run.results.checkers)));
    for (const [name, { verdict }] of Object.entries(run.results.checkers)) {
      const reason = idle.get(name);
      if (reason === undefined) this.#idle.delete(name);
      else if (!this.#isViolated.has(name)) this.#idle.set(name, reason);
      this.#isViolated.set(name, this.#isViolated.get(name) || verdict === 'invalid');
      this.#undecided.set(
        name,
        this.#open(name).filter((key) => !keys.includes(key)),
      );
    }
    this.#add(run.results, keys);
  }

  /** No later run makes up for this one. */
  noteUnexplained({ name, results }: FinishedRun): void {
    this.#add(results, [name]);
  }

  #subjectsOf(run: FinishedRun, purpose: SweepRun['purpose']): readonly string[] {
    if (purpose === 'control') return [CONTROL];
    if (purpose === 'confirm') return faultsOf(run).slice(-1).map(keyOf);
    // A confirmation may have ended first.
    const tried = run.faults?.map(keyOf) ?? Object.values(run.results.explored?.tried ?? {});
    return tried.filter((key) => this.#ledger.statusOf(key) === undefined);
  }

  #add(results: RunResults, keys: readonly string[]): void {
    const { checkers } = results;
    const names = Object.keys(checkers).filter((name) => checkers[name]?.verdict === 'unknown');
    // An undecided recovery has no result.
    if (isRecoveryUndecided(results)) names.push(RECOVERY);
    for (const name of names)
      this.#undecided.set(name, [...new Set([...this.#open(name), ...keys])]);
  }

  #open(name: string): readonly string[] {
    return this.#undecided.get(name) ?? [];
  }

  get undecided(): Readonly<Record<string, readonly string[]>> {
    return Object.fromEntries([...this.#undecided].filter(([, keys]) => keys.length > 0));
  }

  get idle(): IdleCheckers | undefined {
    return this.#idle.size === 0 ? undefined : Object.fromEntries(this.#idle);
  }

  get all(): Readonly<Record<string, Verdict>> {
    const counts = (key: string): boolean =>
      !['passed', 'not-reached'].includes(this.#ledger.statusOf(key) ?? 'pending');
    return Object.fromEntries(
      [...this.#isViolated].map(([name, isViolated]) => [
        name,
        isViolated ? 'invalid' : this.#open(name).some(counts) ? 'unknown' : 'valid',
      ]),
    );
  }
}
