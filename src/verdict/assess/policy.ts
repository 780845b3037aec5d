// The differences between faults at calls or file operations, and faults at a cluster's events.

export interface TrialPolicy {
  /** The likely cause of a violation is tried alone on this many fresh clusters. */
  readonly confirmations: number;
  /** A fault is given up after this many runs that missed its point. */
  readonly missesMax: number;
  /**
   * Whether a system that refuses every request may only have sold out, which a shorter run avoids.
   * Otherwise that is an outage.
   */
  readonly mayRunOutOfStock: boolean;
}

/** These runs send one request at a time, so the same fault has the same effect. */
export const STEP_POLICY: TrialPolicy = {
  confirmations: 1,
  missesMax: 1,
  mayRunOutOfStock: true,
};

/** Elections and concurrent clients make each of these runs different. */
export const EVENT_POLICY: TrialPolicy = {
  confirmations: 3,
  missesMax: 2,
  mayRunOutOfStock: false,
};
