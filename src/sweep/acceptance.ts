// What the known entries and `bail` mean for a sweep of a cluster while it runs. They only decide
// which runs it needs: the gate applies the entries again to its results.

import type { PointFault } from '../faults/vocabulary/point.ts';
import { findingsOfRun } from '../run/findings/findings.ts';
import { NOTHING_KNOWN, type Policy } from '../verdict/gate.ts';
import { gateFindings, type KnownFailure } from '../verdict/known.ts';
import type { Finding, Gap } from '../verdict/outcome.ts';
import type { PlannedSweep } from './plan-sweep.ts';
import { isScenarioLevel } from './required-levels.ts';
import type { FinishedRun } from './sweep-runs.ts';

type Found = readonly Omit<Finding, 'kind'>[];

export class Acceptance {
  readonly #policy: Policy;
  readonly #bailsAtOnce: boolean;

  constructor({ policy, events, bail, selection }: PlannedSweep) {
    this.#policy = events && policy?.expect === 'valid' ? policy : NOTHING_KNOWN;
    this.#bailsAtOnce = bail && isScenarioLevel(selection);
  }

  accepts(findings: Found, entries: readonly KnownFailure[] = this.#policy.known): boolean {
    const violations = findings.map((each): Finding => ({ ...each, kind: 'violation' }));
    return gateFindings(violations, entries, this.#policy.today).every((each) => each.isAccepted);
  }

  /** Whether the findings are accepted whatever their trigger, so that they need no confirmation. */
  waives(findings: Found): boolean {
    const entries = this.#policy.known.filter(({ faults }) => faults === undefined);
    return findings.length > 0 && this.accepts(findings, entries);
  }

  /** Whether findings in a run of these faults would end the sweep, whichever faults prove to precede them. */
  wouldEndSweep(findings: Found, faults: readonly PointFault[]): boolean {
    const entries = this.#policy.known.map(({ faults: _, ...entry }) => entry);
    return this.#bailsAtOnce && areScenarios(faults) && !this.accepts(findings, entries);
  }

  /** Each run with a stuck node uses up a limit of CPU time, and the gate has already failed. */
  givesUp(gaps: readonly Pick<Gap, 'code'>[]): boolean {
    const code = 'node-stuck';
    const mayBeAccepted = this.#policy.known.some(({ reasons }) => reasons?.includes(code));
    return this.#bailsAtOnce && !mayBeAccepted && gaps.some((gap) => gap.code === code);
  }

  /** Whether this run ends the sweep without a confirmation. A race is narrowed first. */
  endsSweep({ results, faults }: FinishedRun): boolean {
    return this.#bailsAtOnce && areScenarios(faults) && !this.accepts(findingsOfRun(results));
  }
}

function areScenarios(faults: readonly PointFault[] | undefined): boolean {
  return faults?.every(({ point }) => point.phase === 'scenario') === true;
}
