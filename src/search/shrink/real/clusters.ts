// Runs the candidates of a search on real clusters, and removes the runs that are not needed.

import { rmSync } from 'node:fs';
import type { OrdealError } from '../../../base/errors.ts';
import { repetitionOf } from '../../../faults/plan/repetition.ts';
import type { RunResults } from '../../../results/run.ts';
import { findingsOfRun, idsOfRun } from '../../../run/findings/findings.ts';
import type { RunSpec } from '../../../run/types.ts';
import { wasOverloaded } from '../../../verdict/assess/causes.ts';
import { type Finding, idOf } from '../../../verdict/outcome.ts';
import { countTrial } from '../../trials/count-trial.ts';
import { createRunner, runTrial, type TrialRunnerOptions } from '../../trials/run-trials.ts';
import type { TrialRunner } from '../../trials/trial-runner.ts';
import type { Clusters, Shown } from './race.ts';
import { isTimed } from './variants.ts';

/** One start can fail by chance, but not two in a row that have the host to themselves. */
const ERRORS_MAX = 2;

export class CandidateClusters implements Clusters {
  readonly #options: TrialRunnerOptions;
  readonly #runner: TrialRunner;
  readonly #finding: Finding;
  readonly #storedFindings: readonly Finding[];
  readonly #expiry = new AbortController();
  readonly #storedMainMs: number;
  readonly #scenarioMs: number;
  readonly #failing: string[] = [];
  /** The average time of a run outside its main phase. */
  #overheadMs: number;
  #errors = 0;
  runs = 0;
  /** The findings of the runs that did not show the wanted one. */
  readonly otherIds = new Set<string>();
  /** Set once runs can no longer be completed. */
  error: OrdealError | null = null;

  constructor(finding: Finding, stored: RunResults, options: TrialRunnerOptions) {
    this.#options = options;
    this.#runner = createRunner(options);
    this.#finding = finding;
    this.#storedFindings = findingsOfRun(stored);
    this.#storedMainMs = stored.durationsMs.main ?? 0;
    this.#scenarioMs = this.#storedMainMs / (stored.scenarios?.length || 1);
    this.#overheadMs = overheadOf(stored);
  }

  get jobs(): number {
    return this.#runner.jobs;
  }

  get isClosed(): boolean {
    return this.#options.signal.aborted || this.error !== null;
  }

  /** The expected duration of a run. Scenarios and points end long before their time limit. */
  runMs(spec: RunSpec): number {
    if (isTimed(spec)) return this.#overheadMs + spec.timeLimitMs;
    const plan = spec.plan ?? [];
    const isRepeated = repetitionOf(plan).times > 1;
    return this.#overheadMs + (isRepeated ? plan.length * this.#scenarioMs : this.#storedMainMs);
  }

  /** Cancels the runs in progress. An edited scenario can take much longer than expected. */
  expire(): void {
    this.#expiry.abort();
  }

  async run(next: () => RunSpec | null, unneeded: AbortSignal): Promise<Shown | null> {
    const signal = AbortSignal.any([this.#options.signal, unneeded, this.#expiry.signal]);
    const isAlone = this.jobs === 1;
    const trial = await runTrial(this.#runner, next, { ...this.#options, signal });
    if (trial === null) return null;
    if (trial.error !== undefined) {
      this.#options.onWarning?.(`a run could not be completed: ${trial.error.message}`);
      if (isAlone && ++this.#errors >= ERRORS_MAX) this.error = trial.error;
      return null;
    }
    const { results, directory } = trial;
    const isWhole = !signal.aborted;
    const { result } = countTrial(results, this.#finding, this.#storedFindings);
    if (isWhole && result === 'failed') this.#failing.push(directory);
    else rmSync(directory, { recursive: true, force: true });
    if (!isWhole) return null;
    this.#errors = 0;
    this.runs++;
    this.#overheadMs += (overheadOf(results) - this.#overheadMs) / (this.runs + 1);
    if (result === 'failed') {
      const isIdentical = idsOfRun(results).includes(idOf(this.#finding));
      return { failing: directory, ...(!isIdentical && { isNarrower: true }) };
    }
    for (const id of idsOfRun(results)) this.otherIds.add(id);
    if (wasOverloaded(results) && !isAlone) return null;
    return { failing: null, ...(result === 'inconclusive' && { isInconclusive: true }) };
  }

  removeRunsExcept(kept: string | null): void {
    for (const directory of this.#failing)
      if (directory !== kept) rmSync(directory, { recursive: true, force: true });
  }
}

function overheadOf({ durationsMs: { main, ...others } }: RunResults): number {
  return Object.values(others).reduce((sum, ms) => sum + ms, 0);
}
