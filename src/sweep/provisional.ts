// Credits the faults that a run has decided before its final recovery test. They stay pending in the
// ledger until that test has passed, so they cannot complete a level.

import type { PointEffect } from '../faults/vocabulary/point.ts';
import type { Explored } from '../results/explored.ts';
import { keyOf } from '../run/points/selection.ts';
import type { Ledger } from './ledger.ts';
import type { SweepResults } from './types.ts';

export class ProvisionalPasses {
  readonly #ledger: Ledger;
  readonly #keys = new Set<string>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  /** Takes the progress of a run. A finding for review is reported only with its finished run. */
  update(explored: Explored): void {
    this.withdraw(explored);
    for (const key of explored.decided ?? []) this.#keys.add(key);
    for (const key of [
      ...explored.hidden,
      ...explored.suspicions.flatMap(({ faults }) => faults),
      ...(explored.footprints?.findings.map(({ fault }) => fault) ?? []),
    ])
      this.#keys.delete(key);
  }

  /** The assessment of a finished run replaces its credits. */
  withdraw({ tried }: Explored): void {
    for (const key of Object.values(tried)) this.#keys.delete(key);
  }

  get keys(): readonly string[] {
    const { trials, suspects } = this.#ledger;
    return trials.flatMap(({ key, status }) =>
      status === 'pending' && this.#keys.has(key) && !suspects.has(key) ? key : [],
    );
  }

  /** The ledger's results, in which these faults have passed. */
  get results(): Pick<SweepResults, 'counts' | 'points'> {
    const { counts, swept } = this.#ledger;
    const keys = new Set(this.keys);
    return {
      counts: { ...counts, passed: counts.passed + keys.size, pending: counts.pending - keys.size },
      points: swept.map((each) => {
        const trials = { ...each.trials };
        for (const effect of Object.keys(trials) as PointEffect[])
          if (keys.has(keyOf({ point: each.point, effect }))) trials[effect] = 'passed';
        return { ...each, trials };
      }),
    };
  }
}
