// What the clients of a run share with it.

/** State shared by all clients of a run. */
export interface ClientRun {
  /** Aborted when the run no longer needs its clients. */
  readonly signal: AbortSignal;
  /**
   * Reports a protocol violation that the system under test cannot have caused, such as a reply to
   * a request that was never sent. The run records it and can no longer be `valid`.
   */
  misspoke(text: string): void;
  /**
   * Present if the run watches requests after their timeouts. A client that keeps a request's connection
   * open calls it at the timeout, and again with the same `serial` when it is answered or closed.
   */
  readonly reportOverdue?: ((serial: number, process: number, isOpen: boolean) => void) | undefined;
}
