// Follows up the failed recoveries that a run attributed to an overloaded host. The sweep's other
// clusters may have been the load, but the system may also have a bug, so the scenario is repeated
// while no other cluster runs.

import type { PointFault } from '../../faults/vocabulary/point.ts';
import { keyOf } from '../../run/points/selection.ts';
import { isRecoveryUndecided, overloadedRecoveryOf } from '../../verdict/assess/causes.ts';
import { gapOfRun } from '../../verdict/assess/gaps.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import { keepGaps } from '../../verdict/assess/replacement.ts';
import { wasInterrupted } from '../../verdict/run-facts.ts';
import type { Decisions } from '../decisions.ts';
import type { Gaps } from '../gaps.ts';
import type { Ledger } from '../ledger.ts';
import type { PlannedSweep } from '../plan-sweep.ts';
import type { FinishedRun } from '../sweep-runs.ts';

interface SweepParts {
  readonly sweep: PlannedSweep;
  readonly ledger: Ledger;
  readonly decisions: Decisions;
  readonly gaps: Gaps;
}

interface FailedRecovery {
  readonly task: PointFault;
  /** The first failure. */
  readonly text: string;
  /** The result of its latest exclusive run. */
  result: string;
  /** `due`: no exclusive run has decided it. `closed`: it gets no further run of its own. */
  status: 'due' | 'repeated' | 'closed';
}

export class OverloadedRecoveries {
  readonly #state: SweepParts;
  /** By fault. */
  readonly #failures = new Map<string, FailedRecovery>();

  constructor(state: SweepParts) {
    this.#state = state;
  }

  /** One sentence for each fault, including those before a resume. */
  get texts(): readonly string[] {
    const own = [...this.#failures.values()].map(({ text, result }) => `${text}; ${result}`);
    return [...(this.#state.sweep.stored?.failedRecoveries ?? []), ...own];
  }

  /** Whether the next run of this task must have its cluster and the host to itself. */
  needsHost(task: PointFault): boolean {
    return this.#failures.get(keyOf(task))?.status === 'due';
  }

  observe(run: FinishedRun, tasks: readonly PointFault[], isExclusive: boolean): void {
    // A failed recovery ends its run.
    const task = tasks[(run.results.scenarios?.length ?? 0) - 1];
    if (task === undefined) return;
    const doubt = overloadedRecoveryOf(run.results);
    const known = this.#failures.get(keyOf(task));
    if (known === undefined && doubt !== undefined) {
      const condition = this.#state.ledger.labels.faults(task);
      const text = `if ${condition}: ${doubt.text} (${run.name})`;
      this.#failures.set(keyOf(task), { task, text, result: 'not repeated alone', status: 'due' });
    }
    if (known === undefined || !isExclusive || wasInterrupted(run.results)) return;
    known.result = `repeated alone in ${run.name}, ${resultOf(run)}`;
    if (doubt === undefined && known.status === 'due') known.status = 'repeated';
  }

  /** Repeats those that no other run will, because their faults already have a result. */
  async repeatSettled(runAlone: (task: PointFault) => Promise<FinishedRun | null>): Promise<void> {
    const { ledger, decisions } = this.#state;
    for (const [key, failure] of this.#failures) {
      const status = ledger.statusOf(key);
      // An inconclusive fault has had its attempts, and is already a gap.
      if (failure.status !== 'due' || status === undefined || status === 'inconclusive') continue;
      failure.status = 'closed';
      const run = await runAlone(failure.task);
      if (run === null) continue;
      decisions.apply(keepGaps(run, EVENT_POLICY), run);
      const doubt = overloadedRecoveryOf(run.results);
      if (doubt !== undefined) this.#state.gaps.add(gapOfRun(run.name, doubt));
    }
  }
}

function resultOf({ results }: FinishedRun): string {
  const { verdict, faults, scenarios = [] } = results;
  if (
    isRecoveryUndecided(results) ||
    faults.some(({ recovery }) => recovery?.outcome === 'not-recovered')
  )
    return 'it failed again';
  const isPerformed = scenarios.every(({ outcome }) => outcome === 'performed');
  return isPerformed && verdict !== 'unknown' ? 'it recovered' : 'it was inconclusive';
}
