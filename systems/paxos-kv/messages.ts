// What replicas tell each other. The log has slots 1, 2, 3 …, each an instance of Paxos of its own;
// one prepare serves for all of them that are open ("Paxos Made Simple", section 3).
//
//   candidate   prepare ─► promised by a majority: it leads
//   leader      accept ─► accepted by a majority: chosen

import type { Json } from '../../src/base/json.ts';

/** Null is a no-op, which closes a gap. */
export type Proposal = { readonly slot: number; readonly value: Json };
/** What an acceptor has accepted, and in which ballot. */
export type Vote = Proposal & { readonly ballot: number };
/** The state after all slots up to this one. */
export type Snapshot = { readonly slot: number; readonly state: Json };

/** `open`: the first slot for which the candidate does not know what was chosen. */
export type Prepare = InBallot<'paxos_prepare'> & { readonly open: number };
/** `votes`: all for open slots. */
export type Promised = InBallot<'paxos_promised'> & { readonly votes: readonly Vote[] };
/**
 * A heartbeat has no proposals. `chosen`: up to this slot the leader knows what was chosen.
 * `sentAt` is in milliseconds of its own clock, and comes back with the answer.
 */
export type Accept = InBallot<'paxos_accept' | 'paxos_heartbeat'> & {
  readonly proposals: readonly Proposal[];
  readonly chosen: number;
  readonly sentAt: number;
};
/** `missing`: the first of the chosen slots for which the sender does not know the value. */
export type Accepted = InBallot<'paxos_accepted' | 'paxos_heard'> & {
  readonly slots: readonly number[];
  readonly missing: number | null;
  readonly sentAt: number;
};
/** `ballot`: what the sender has promised, and is above the receiver's. */
export type Refused = InBallot<'paxos_refused'>;
export type Install = { readonly type: 'paxos_snapshot'; readonly snapshot: Snapshot };

export type PaxosMessage = Prepare | Promised | Accept | Accepted | Refused | Install;

type InBallot<Type> = { readonly type: Type; readonly ballot: number };
