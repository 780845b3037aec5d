// The differences between faults at calls or file operations, and faults at a cluster's events.

export interface TrialPolicy {
  /** The likely cause of a violation is tried alone on this many fresh clusters. */
  readonly confirmations: number;
  /** A fault is given up after this many runs that missed its point. */
  readonly missesMax: number;
  /** Temporary: a fault is given up after this many inconclusive runs of its own. */
  readonly inconclusiveMax: number;
  /** Temporary: whether a gap's kind or its causes decide if a later run can replace it. */
  readonly replacesBy: 'kind' | 'causes';
}

/** These runs send one request at a time, so the same fault has the same effect. */
export const STEP_POLICY: TrialPolicy = {
  confirmations: 1,
  missesMax: 1,
  inconclusiveMax: 1,
  replacesBy: 'causes',
};

/** Elections and concurrent clients make each of these runs different. */
export const EVENT_POLICY: TrialPolicy = {
  confirmations: 3,
  missesMax: 2,
  inconclusiveMax: 2,
  replacesBy: 'kind',
};
