// What a footprint sweep reports besides its violations.

/** The changes of a request after a fault, and without one. Each change is a short phrase. */
export type Damage = {
  readonly action: string;
  /** `POST /orders`. */
  readonly request: string;
  /** `status 500; the retry got status 409`. */
  readonly response: string;
  readonly expected: readonly string[];
  readonly actual: readonly string[];
};

/** An action or a recorded route that got no faults, or whose damage could not be attributed. */
export interface UntestedWrite {
  /** `footprints/untested:ACTION`, or `footprints/unattributed:ACTION`. */
  readonly signature: string;
  /** `POST /login`. */
  readonly request: string;
  /** One sentence with the request and the reason. */
  readonly text: string;
  /** Set if it got its faults, so that it is also among the swept actions. */
  readonly wasSwept?: true;
}

/**
 * A write that got no fault, and is not part of any footprint: it seems to be a job's, bookkeeping
 * or a one-off. It limits the verdict, but does not prevent `valid`.
 */
export interface SkippedWrite {
  /** `UPDATE sessions`. */
  readonly name: string;
  /** One sentence with the write and the reason. */
  readonly text: string;
}

/** The damage of one trial. It is also the `details` of an anomaly. */
export type Finding = {
  /** `retry-refused:rename`: the class, and the action or tables. */
  readonly kind: string;
  /** Otherwise it is listed for review. */
  readonly fails: boolean;
  /** Background work then moved the same amounts, and may have repaired them. The result is `unknown`. */
  readonly isUnattributed?: true;
  /** The beginning of a sentence that continues with "if". */
  readonly claim: string;
  readonly summary: string;
  readonly damage: Damage;
};
