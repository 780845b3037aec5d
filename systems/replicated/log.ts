// A log of commands that all replicas carry out in the same order: what a system needs of it,
// whatever protocol agrees on the order.

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { Body, NodeId } from '../../src/node/types.ts';

/**
 * `applied`: it happened, with this result. `refused`: it did not happen and will not. `lost`:
 * leadership was lost with it in the log; it may still happen.
 */
export type ProposalOutcome =
  | { readonly kind: 'applied'; readonly result: Json }
  | { readonly kind: 'refused'; readonly reason: 'not-leader' | 'busy' }
  | { readonly kind: 'lost' };

export type ProposalDone = (outcome: ProposalOutcome) => void;

/**
 * `ready`: the state machine may be read now. `unavailable`: nobody could tell how far it must be;
 * nothing happened.
 */
export type ReadDone = (outcome: 'ready' | 'unavailable') => void;

export interface ReplicatedLog {
  /** What the types of its messages begin with. */
  readonly prefix: string;
  readonly leader: NodeId | null;
  /** Where clients are to try that this node cannot serve; the leader unless given. */
  readonly elsewhere?: NodeId | null;
  /**
   * How far the state machine of this node is; absent where reads always return the latest. Answers
   * name it, so that a client need not see less from another node.
   */
  readonly place?: number;
  /** A message from another replica. */
  receive(from: NodeId, message: Body): void;
  /** Has every replica carry out a command. `done` is called once, unless the node stops before. */
  propose(command: Json, done: ProposalDone): void;
  /**
   * Calls back at a moment at which the state machine of this node holds all that was done before
   * this call; where less is promised, at least all up to `seen`, a place that the client knows of.
   */
  read(done: ReadDone, seen: number): void;
  /** Role, term and the like, for a `status_ok`. */
  status(): JsonObject;
}
