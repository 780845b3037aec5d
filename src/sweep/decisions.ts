// Applies the decisions of `assess` to a sweep, and keeps the history of each fault for it.

import type { Decision, FaultHistory, RetryCause, SweepGap } from '../verdict/assess/types.ts';
import type { Finding } from '../verdict/outcome.ts';
import type { Acceptance } from './acceptance.ts';
import type { CheckerVerdicts } from './checker-verdicts.ts';
import type { Gaps } from './gaps.ts';
import type { Ledger } from './ledger.ts';
import type { FinishedRun } from './sweep-runs.ts';
import type { Violations } from './violations.ts';

/** The parts of a sweep's state that decisions read and change. */
interface DecidedState {
  readonly acceptance: Acceptance;
  readonly ledger: Ledger;
  readonly violations: Violations;
  readonly checkers: CheckerVerdicts;
  readonly gaps: Gaps;
  readonly notes: Set<string>;
  noteInconclusive(key: string, why: readonly SweepGap[]): void;
  noteUnmet(key: string, why: string): void;
  noteSkipped(key: string, why: string): void;
}

export class Decisions {
  /** By fault, the main findings that began while it was in progress. */
  readonly likelyCauses = new Map<string, readonly Finding[]>();
  readonly #retries = new Map<string, readonly RetryCause[]>();
  readonly #state: DecidedState;

  constructor(state: DecidedState) {
    this.#state = state;
  }

  readonly earlier: FaultHistory = (fault) => {
    const { ledger, violations, acceptance } = this.#state;
    const findings = this.likelyCauses.get(fault) ?? [];
    return {
      status: ledger.statusOf(fault),
      isSuspect: ledger.suspects.has(fault),
      isLikelyCause: findings.some(
        (each) => !violations.explains(each) && !acceptance.waives([each]),
      ),
      retries: (cause) => this.#retries.get(fault)?.filter((each) => each === cause).length ?? 0,
    };
  };

  /** A run is assessed by its signatures, but the gate links a gap to findings by their ids. */
  #withIds(gap: SweepGap, run: FinishedRun | undefined): SweepGap {
    if (gap.signatures === undefined || run === undefined) return gap;
    return { ...gap, signatures: this.#state.violations.idsOf(gap.signatures, run) };
  }

  /** Ignores the decisions that only concern the caller's schedule. */
  apply(decisions: readonly Decision[], run?: FinishedRun): void {
    const state = this.#state;
    const { ledger } = state;
    for (const decision of decisions) {
      switch (decision.kind) {
        case 'pass':
          ledger.settle(decision.fault, 'passed');
          break;
        case 'violated':
        case 'not-reached':
          ledger.settle(decision.fault, decision.kind);
          break;
        case 'inconclusive':
          state.noteInconclusive(decision.fault, decision.gaps);
          break;
        case 'skip':
          state.noteSkipped(decision.fault, decision.text);
          break;
        case 'unmet':
          state.noteUnmet(decision.fault, decision.text);
          break;
        case 'suspect':
          ledger.suspect(decision.fault);
          break;
        case 'retry':
          this.#retries.set(decision.fault, [
            ...(this.#retries.get(decision.fault) ?? []),
            decision.cause,
          ]);
          break;
        case 'keep-gaps':
          state.gaps.add(...decision.gaps.map((gap) => this.#withIds(gap, run)));
          if (run !== undefined) state.checkers.noteUnexplained(run);
          break;
        case 'note':
          state.notes.add(decision.text);
          break;
      }
    }
  }
}
