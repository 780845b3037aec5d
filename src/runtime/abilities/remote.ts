// What a run must know about nodes that it reaches through a tunnel.

export interface Remote {
  /** The wall clock of the nodes' machine, without faults. */
  readonly wallMs: () => number;
  /** When the tunnel did not answer. The system is not to blame for these times. */
  readonly stalls: () => readonly Stall[];
  /** The share of a processor, from 0 to 1, that a busy process gets on the nodes' busiest machine. */
  readonly processorShare: () => Promise<number>;
}

/** In nanoseconds on the run's clock. */
export interface Stall {
  readonly from: number;
  readonly to: number;
}
