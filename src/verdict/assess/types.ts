// The input and the output of `assess`. All faults are written as `POINT-ID:EFFECT`.

import type { Explored, Suspicion } from '../../results/explored.ts';
import type { DoubtCause, RunResults } from '../../results/run.ts';
import type { ReasonCode } from '../reasons.ts';

/**
 * - `passed`: the fault was injected, and the checks held.
 * - `review`: the checks held, but it caused a finding for review, such as unconfirmed damage.
 * - `violated`: it caused a violation.
 * - `inconclusive`: it was injected, but its run was `unknown`.
 * - `not-reached`: the point did not occur again, even on a fresh cluster, or a scenario lacked its premise.
 * - `skipped`: `only` or `shard` excludes it, the fault that leads to its point has failed, its
 *   level is optional and was not completed, it has nothing to act on in this system, or it could
 *   only repeat a violation.
 * - `pending`: it is still to be tried.
 */
export type TrialStatus =
  'passed' | 'review' | 'violated' | 'inconclusive' | 'not-reached' | 'skipped' | 'pending';

/** A reason why a sweep is not `valid`, even if all of its violations are accepted. */
export interface SweepGap {
  /** The code of a run's reason, or else one of the `sweep-` codes. */
  readonly code: ReasonCode;
  readonly text: string;
  readonly causes?: readonly DoubtCause[];
  /** The run that reported it, relative to the sweep's directory. */
  readonly run?: string;
  /** The ids of the violations that it occurred with. */
  readonly signatures?: readonly string[];
  /** Set if `reasons` leaves it out, because it accompanies another gap or a violation. */
  readonly isExtra?: true;
}

export interface NamedRun {
  readonly name: string;
  readonly results: RunResults;
  /** The signatures of its violations. */
  readonly signatures: readonly string[];
}

/** Stands for the signature of a run that is `unknown`. */
export const INCONCLUSIVE = 'inconclusive';

/** The result of trying suspected faults alone. */
export interface Investigation {
  /** The signatures that single faults reproduce. */
  readonly explained: ReadonlySet<string>;
  /** Suspicions that no single fault explains. */
  readonly open: readonly Suspicion[];
  /** The faults of `open` that passed alone. */
  readonly cleared: readonly string[];
}

/** A run that chose its faults at calls or file operations as it reached them. */
export interface ExploringRun extends NamedRun {
  readonly kind: 'exploration';
  readonly explored: Explored;
  /** For the faults that were directly followed by a symptom. */
  readonly symptoms: Investigation;
  /** For the faults near the run's failure. Set after the decision `find-cause`. */
  readonly guesses?: Investigation;
  /** The pending faults that it began. Those that `explored.tried` lacks had no effect. */
  readonly begun: readonly string[];
  /** Whether an action used up its stock even in the run without faults. */
  readonly hasScarceStock: boolean;
  /** Whether the sweep starts no further run for these faults. */
  readonly isLast: boolean;
}

/** A run that injected one suspected fault at a call or file operation. */
export interface ConfirmingRun extends NamedRun {
  readonly kind: 'confirmation';
  readonly fault: string;
  /** Whether the sweep has no time to repeat it. */
  readonly isLast: boolean;
}

export interface PlannedScenario {
  readonly fault: string;
  /** False for a fault at an event and for a race, whose damage may show only in a later scenario. */
  readonly isPlain?: boolean;
  readonly isAtMoment: boolean;
  /** Whether its group had a known leader in the sweep's first cluster. */
  readonly expectsLeader: boolean;
  /** Whether it must also pass on another cluster, or with other nodes. */
  readonly hasMoreTurns: boolean;
  /** Why its premise has not occurred, in this run and its earlier turns. */
  readonly unreached?: string | undefined;
}

/** A run of scenarios, and of faults at their events. */
export interface ScenarioRun extends NamedRun {
  readonly kind: 'scenarios';
  /** Set if it was shortened for a violation that did not end the sweep after all. */
  readonly isFalseAlarm?: boolean;
  /** In the order of `results.scenarios`, which may end early. */
  readonly planned: readonly PlannedScenario[];
  /** For each scenario that began: its fault, or the plain scenario if its event did not occur. */
  readonly injected: readonly string[];
  /** Whether its violations stay unconfirmed, because they are accepted or end the sweep. */
  readonly skipsConfirmation?: boolean;
  /** Whether the sweep learns its events from the scenarios that pass. */
  readonly learnsEvents?: boolean;
  /** That of the sweep's first cluster. */
  readonly topology?: Pick<NonNullable<RunResults['topology']>, 'kind' | 'source'> | undefined;
  /** Whether the user named the nemeses. */
  readonly isRequested: boolean;
}

export type AssessedRun = ExploringRun | ConfirmingRun | ScenarioRun;

/** `shared`: another scenario was the likely reason why its run did not pass. */
export type RetryCause =
  'shared' | 'missed' | 'no-effect' | 'inconclusive' | 'not-reproduced' | 'next-turn';

export interface FaultFacts {
  readonly status: TrialStatus | undefined;
  /** A check failed or was undecided after it, so it needs a result whatever its level. */
  readonly isSuspect: boolean;
  /** It is the likely cause of a violation that no fault has reproduced yet. */
  readonly isLikelyCause: boolean;
  readonly retries: (cause: RetryCause) => number;
}

export type FaultHistory = (fault: string) => FaultFacts;

/** Gives a fault its status. `unmet`: a scenario was performed, but its premise did not occur. */
type Settlement =
  | { readonly kind: 'pass' | 'violated' | 'not-reached'; readonly fault: string }
  | { readonly kind: 'inconclusive'; readonly fault: string; readonly gaps: readonly SweepGap[] }
  | { readonly kind: 'skip' | 'unmet'; readonly fault: string; readonly text: string };

/** Leaves a fault pending. */
type Postponement =
  | { readonly kind: 'retry'; readonly fault: string; readonly cause: RetryCause }
  | { readonly kind: 'try-alone'; readonly fault: string; readonly isLikelyCause?: boolean }
  | { readonly kind: 'suspect'; readonly fault: string };

/** Concerns the whole run. No later run removes a gap of `keep-gaps`. */
type Remark =
  | { readonly kind: 'keep-gaps'; readonly gaps: readonly SweepGap[] }
  | { readonly kind: 'note'; readonly text: string };

/** Changes the next exploring runs. After `find-cause`, the same run is assessed again. */
interface Adjustment {
  readonly kind: 'find-cause' | 'more-faults' | 'fewer-faults' | 'more-time' | 'give-up';
}

export type Decision = Settlement | Postponement | Remark | Adjustment;
