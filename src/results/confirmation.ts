// The result of a sweep's attempts to confirm a violation.

/** On how many fresh clusters the faults of a violation were tried alone, and how many failed. */
export interface Recurrence {
  readonly failed: number;
  readonly clusters: number;
}

export interface Confirmation {
  /** Only for scenarios and events. */
  readonly recurrence?: Recurrence;
  /** Whether the sweep had the time to try the simpler triggers. Only for scenarios and events. */
  readonly isSimplest?: boolean;
}
