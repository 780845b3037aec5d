// Follows up the failed recoveries that a run attributed to an overloaded host. The sweep's other
// clusters may have been the load, but the system may also have a bug, so the scenario is repeated
// while no other cluster runs. A node that does not return or serve then is a violation. A scenario
// whose start or runtime failed beside other clusters also runs alone.

import { basename } from 'node:path';
import type { PointFault } from '../../faults/vocabulary/point.ts';
import { isMissedDeadline } from '../../run/judging/overloaded-findings.ts';
import { keyOf } from '../../run/points/selection.ts';
import { isRecoveryUndecided, overloadedRecoveryOf } from '../../verdict/assess/causes.ts';
import { gapOfRun } from '../../verdict/assess/gaps.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import { keepGaps } from '../../verdict/assess/replacement.ts';
import { wasInterrupted } from '../../verdict/run-facts.ts';
import type { AssessedTrial } from '../../verify/types.ts';
import type { Acceptance } from '../acceptance.ts';
import type { Decisions } from '../decisions.ts';
import type { Gaps } from '../gaps.ts';
import type { Ledger } from '../ledger.ts';
import type { PlannedSweep } from '../plan-sweep.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import type { Violations } from '../violations.ts';

const RECOVERED = 'it recovered';
const FAILED_AGAIN = 'it failed again';
const INCONCLUSIVE = 'it was inconclusive';

interface SweepParts {
  readonly sweep: PlannedSweep;
  readonly acceptance: Acceptance;
  readonly ledger: Ledger;
  readonly decisions: Decisions;
  readonly gaps: Gaps;
  readonly violations: Violations;
}

/** The turns of a scenario differ in their workload or their target, so each is repeated for itself. */
type Turn = PointFault & { readonly turn?: number };

interface FailedRecovery {
  readonly task: Turn;
  /** The first failure, and its run. */
  readonly text: string;
  readonly run: string;
  /** One clause for each exclusive run, and for each further failure beside other clusters. */
  readonly sequel: string[];
  /** `due`: no exclusive run has decided it. `closed`: it gets no further run of its own. */
  status: 'due' | 'repeated' | 'closed';
}

export class OverloadedRecoveries {
  readonly #state: SweepParts;
  /** By turn. */
  readonly #failures = new Map<string, FailedRecovery>();
  readonly #ofRegressions: string[] = [];
  /** The turns whose latest run the other clusters may have broken. */
  readonly #crowded = new Set<string>();

  constructor(state: SweepParts) {
    this.#state = state;
  }

  /** One sentence for each fault, including those before a resume. */
  get texts(): readonly string[] {
    const own = [...this.#failures.values()].map(({ text, sequel }) => sentenceOf(text, sequel));
    return [...(this.#state.sweep.stored?.failedRecoveries ?? []), ...this.#ofRegressions, ...own];
  }

  /** Whether the next run of this task must have its cluster and the host to itself. */
  needsHost(task: Turn): boolean {
    return (
      this.#crowded.has(idOfTurn(task)) || this.#failures.get(idOfTurn(task))?.status === 'due'
    );
  }

  /** Whether this run was the first in which the task failed on an overloaded host. */
  failedFirstIn(run: FinishedRun, task: Turn): boolean {
    return this.#failures.get(idOfTurn(task))?.run === run.name;
  }

  /** For a run without results. Its earlier tasks simply run again. */
  noteCrowded(tasks: readonly Turn[]): void {
    for (const task of tasks.slice(-1)) this.#crowded.add(idOfTurn(task));
  }

  /** See `RunObserver.overload`. A repetition has no excuse. None is needed once a missed deadline fails the gate. */
  excuseFor(isExclusive: boolean): string | null {
    const { sweep, violations, acceptance } = this.#state;
    const missed = violations.all.filter(({ signature }) => isMissedDeadline(signature));
    return isExclusive || !acceptance.accepts(missed) ? null : (sweep.load?.overload ?? null);
  }

  observe(run: FinishedRun, tasks: readonly Turn[], isExclusive: boolean): void {
    if (isExclusive) for (const each of tasks) this.#crowded.delete(idOfTurn(each));
    // A failed recovery ends its run.
    const task = tasks[(run.results.scenarios?.length ?? 0) - 1];
    if (task === undefined) return;
    const doubt = overloadedRecoveryOf(run.results);
    const known = this.#failures.get(idOfTurn(task));
    if (known === undefined && doubt !== undefined) {
      const condition = this.#state.ledger.labels.faults(task);
      const text = `if ${condition}: ${doubt.text} (${run.name})`;
      this.#failures.set(idOfTurn(task), { task, text, run: run.name, sequel: [], status: 'due' });
    }
    if (known === undefined) return;
    if (!isExclusive && doubt !== undefined) {
      known.sequel.push(`it also failed in ${run.name}`);
      if (known.status === 'repeated') known.status = 'due';
    }
    if (!isExclusive || wasInterrupted(run.results)) return;
    known.sequel.push(`repeated alone in ${run.name}, ${resultOf(run)}`);
    if (doubt === undefined && known.status === 'due') known.status = 'repeated';
  }

  /** The trials of a regression test have already had their repetitions. See `repeatFinding`. */
  observeRegression(name: string, trials: readonly AssessedTrial[]): void {
    const first = trials.find(({ failedRecovery }) => failedRecovery !== undefined);
    if (first === undefined) return;
    const nameOf = ({ directory }: AssessedTrial): string => basename(directory ?? 'a trial');
    const repeats = trials.filter(({ isRepetition }) => isRepetition);
    const shown = repeats.find(({ failedRecovery }) => failedRecovery) ?? repeats[0];
    const result = shown?.result === 'passed' ? RECOVERED : INCONCLUSIVE;
    const sequel = shown
      ? [`repeated alone in ${nameOf(shown)}, ${shown.failedRecovery ? FAILED_AGAIN : result}`]
      : [];
    const text = `in the regression test ${name}: ${first.failedRecovery} (${nameOf(first)})`;
    this.#ofRegressions.push(sentenceOf(text, sequel));
  }

  /** Repeats those that no other run will, because their faults already have a result. */
  async repeatSettled(runAlone: (task: Turn) => Promise<FinishedRun | null>): Promise<void> {
    const { ledger, decisions } = this.#state;
    for (const failure of this.#failures.values()) {
      const status = ledger.statusOf(keyOf(failure.task));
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

function idOfTurn(task: Turn): string {
  return `${keyOf(task)} ${task.turn}`;
}

function sentenceOf(failure: string, sequel: readonly string[]): string {
  return [failure, ...(sequel.length === 0 ? ['not repeated alone'] : sequel)].join('; ');
}

function resultOf({ results, signatures = [] }: FinishedRun): string {
  const { verdict, faults, scenarios = [] } = results;
  if (
    isRecoveryUndecided(results) ||
    signatures.some(isMissedDeadline) ||
    faults.some(({ recovery }) => recovery?.outcome === 'not-recovered')
  )
    return FAILED_AGAIN;
  const isPerformed = scenarios.every(({ outcome }) => outcome === 'performed');
  return isPerformed && verdict !== 'unknown' ? RECOVERED : INCONCLUSIVE;
}
