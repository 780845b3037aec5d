// What a leader and its followers tell each other, in order and without loss. With each is its
// name in the paper.

import type { Json } from '../../src/base/json.ts';
import type { Difference, EpochEnds, Standing, Transaction } from './history.ts';

export type ToLeader =
  /** CEPOCH */
  | { readonly type: 'zab_follow'; readonly promised: number }
  /** ACK-E */
  | ({ readonly type: 'zab_ack_epoch'; readonly ends: EpochEnds } & Standing)
  /** ACK-LD and ACK: the leader's history is on this disk up to `place`. */
  | { readonly type: 'zab_ack'; readonly place: number }
  | { readonly type: 'zab_request'; readonly request: string; readonly command: Json };

export type ToFollower =
  /** NEWEPOCH */
  | { readonly type: 'zab_new_epoch'; readonly epoch: number }
  /** NEWLEADER */
  | ({ readonly type: 'zab_new_leader'; readonly epoch: number } & Difference)
  | { readonly type: 'zab_propose'; readonly transaction: Transaction }
  /** COMMIT-LD and COMMIT, of all up to `place`. */
  | { readonly type: 'zab_commit'; readonly place: number };

/** What a leader and a follower have of the node that they are on. */
export interface Role<Message> {
  send(to: string, message: Message): void;
  /** Ends this leadership, on this node. */
  abandon(why: string): void;
}
