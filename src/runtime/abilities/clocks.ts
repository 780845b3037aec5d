// The ability to skew the wall clocks of nodes.

import type { NodeId } from '../../node/types.ts';

export interface Clocks {
  /** Starts the tools that `setClock` would otherwise start first. See `mayDelayClockFaults`. */
  prepare?(node: NodeId): Promise<void>;
  /** Sets a node's wall clock; `{offsetMs: 0, ratePpm: 1_000_000}` is right again. */
  setClock(node: NodeId, state: ClockState): Promise<void>;
  /**
   * Null while the node cannot answer (down, paused). For a real server, this is its own last read
   * of the time since `setClock`, if any; its system's `wallClock` hook takes precedence.
   */
  clockOffset?(node: NodeId): Promise<ClockOffset | null>;
  /** Why the last `setClock` could not patch a process. Only real servers have this method. */
  refusal?(node: NodeId): string | null;
}

/**
 * How a node's wall clock is to differ from real time: `wall = real + offsetMs + (real − since) ×
 * (ratePpm / 10⁶ − 1)`.
 */
export interface ClockState {
  readonly offsetMs: number;
  readonly ratePpm: number;
}

/** A state in force, since so many real milliseconds after the epoch. */
export type ClockSetting = ClockState & { readonly sinceMs: number };

/**
 * A measured clock: the node's wall clock minus its machine's, and how far off that may be.
 * Milliseconds.
 */
export interface ClockOffset {
  /**
   * When the node's clock was read, on the clock of the run: one that drifts is off by more a
   * moment later. Nanoseconds.
   */
  readonly time: number;
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
}
