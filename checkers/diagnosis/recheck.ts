// The last step of a classifier: the real checker decides whether its assumptions suffice.

import type { History } from '../../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from '../checker.ts';
import {
  type Classification,
  type DiagnosisBudget,
  type Occurrence,
  withClassifier,
} from './classifier.ts';

/** Assumptions, and the history as it would be under them. */
export interface Proposal {
  readonly occurrences: readonly Occurrence[];
  readonly edited: History;
}

/** Returns null if the budget ended. */
export type Propose = (history: History, budget: DiagnosisBudget) => Promise<Proposal | null>;

/** Adds a classifier to the results of `check`. A synchronous check stays synchronous. */
export function diagnosable(check: Checker['check'], propose: Propose): Checker['check'] {
  return (history, limits) => {
    const offer = (result: CheckResult): CheckResult =>
      result.verdict === 'invalid'
        ? withClassifier(result, (budget) => classify(history, result.anomalies, budget))
        : result;
    const result = check(history, limits);
    return result instanceof Promise ? result.then(offer) : offer(result);
  };

  async function classify(
    history: History,
    anomalies: readonly Anomaly[],
    budget: DiagnosisBudget,
  ): Promise<Classification> {
    const undecided = { occurrences: [], rest: anomalies };
    const proposal = budget.spend(history.length) ? await propose(history, budget) : null;
    if (!proposal?.occurrences.length || !budget.spend(proposal.edited.length)) return undecided;
    const result = await check(proposal.edited, budget);
    if (result.verdict === 'unknown') return undecided;
    return {
      occurrences: proposal.occurrences,
      rest: result.verdict === 'valid' ? [] : result.anomalies,
    };
  }
}
