// A finding with the plan that triggers it, and the result of repeating that plan.

import type { RunSpec } from '../run/types.ts';
import type { CountedTrial } from '../search/trials/count-trial.ts';
import type { Recurrence } from '../search/trials/recurrence.ts';
import type { Group } from '../system/cluster-map.ts';
import type { Outcome } from '../verdict/outcome.ts';

export type Measurement = Omit<Recurrence, 'id'>;

export interface Reproduction {
  readonly finding: { readonly signature: string; readonly id?: string };
  /** What happened in the failing run, such as `fault kill`. A trial without all of them is no pass. */
  readonly premises: readonly string[];
  /** The oldest first, and all of code that had the bug. */
  readonly measurements: readonly Measurement[];
  /** With its plan written out. */
  readonly spec: RunSpec;
  /** Those that the config of the failing run declared, the main one first. */
  readonly groups?: readonly Pick<Group, 'name' | 'nodes' | 'voters' | 'witnesses'>[];
  /** Set by `currentReproduction` if the cluster has changed in a way that concerns the plan. */
  readonly change?: ClusterChange;
}

export interface ClusterChange {
  /** A clause, such as "the groups changed". */
  readonly text: string;
  /** Why passing trials would be inconclusive, and the remedy. Absent if the plan still fits. */
  readonly misfit?: string;
  /** False if the plan names a node that no longer exists. */
  readonly isRunnable: boolean;
}

/** A saved reproduction. */
export interface Regression extends Reproduction {
  /** The name of its file, without `.json`. */
  readonly name: string;
  /** The number of passing trials that a gate requires. */
  readonly trials: number;
  /** The file name of the config that defined its system. */
  readonly config?: string;
}

export interface AssessedTrial extends CountedTrial {
  /** A cancelled run has a result only if it failed, so it would inflate a rate. */
  readonly isCancelled?: boolean;
  /** The text of a failed recovery that the run attributed to an overloaded host. */
  readonly failedRecovery?: string;
  /** It ran alone, because an earlier trial had a `failedRecovery`. */
  readonly isRepetition?: boolean;
  /** Null if the run could not be completed. */
  readonly directory: string | null;
  /** Its findings, and the gaps that no other trial can close. */
  readonly outcome: Outcome;
}

export interface Verification {
  readonly answer: 'still-there' | 'gone' | 'could-not-tell';
  readonly trials: readonly AssessedTrial[];
  /** The rate of these trials. Null unless the finding is still there. */
  readonly measurement: Measurement | null;
  readonly outcome: Outcome;
}
