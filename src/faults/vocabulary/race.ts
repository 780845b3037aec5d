// A race widens the short windows in a transition of a cluster, such as a catch-up, and runs one of the
// system's own operations meanwhile.

import type { NodeId } from '../../node/types.ts';

/** What happens between a scenario's `race` step and its next recovery. */
export interface RaceParams {
  /**
   * A maintenance command or a custom nemesis. It runs on a node whenever that is held. Without any
   * hold, it runs on the nodes of the `race` step.
   */
  readonly operation?: string;
  /** These functions are delayed on all nodes. */
  readonly functions?: readonly string[];
  /** For each hold in a function. Default: 20. */
  readonly delayMs?: number;
  /** See `DelayedFunction.repeat`. */
  readonly repeat?: boolean;
  /** A `file` event. A node of the `race` step is held there until the operation has ended, at most for 2 s. */
  readonly holdAt?: string;
  /** Records the rare functions, and delays none. */
  readonly learn?: boolean;
}

export interface RareFunction {
  readonly name: string;
  /** See `FunctionHit.sites`. */
  readonly sites: number;
}

export interface RaceRecord {
  /** The nodes of the `race` step. */
  readonly nodes: readonly NodeId[];
  /** How often the operation was begun, and how often it succeeded. */
  readonly operations?: { readonly begun: number; readonly succeeded: number };
  /** The functions in which a thread was held, in the order of their first holds. */
  readonly delayed?: readonly string[];
  /** With `learn`: those that a calm load does not keep running, in the order of their first calls. */
  readonly rare?: readonly RareFunction[];
  /** The `file` events of those nodes, in order and without repeats. */
  readonly files?: readonly string[];
  /** See `TraceStatus.limit`. */
  readonly limit?: string;
}
