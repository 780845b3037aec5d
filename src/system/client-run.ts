// What the clients of a run share with it.

/** What the clients of a run have in common: one object for all of them. */
export interface ClientRun {
  /** Aborted when the run needs no client any more. */
  readonly signal: AbortSignal;
  /**
   * To be told of what a client did that no system can bring it to: answer what was never asked.
   * The run names it, and shows nothing by itself.
   */
  misspoke(text: string): void;
}
