// The proposer: gets a majority to promise it a ballot, takes over what they report, and then has
// one value after the other chosen ("Paxos Made Simple", sections 2.2 and 3).

import type { Json } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Proposal, Vote } from './messages.ts';

interface Proposed {
  readonly value: Json;
  readonly at: number;
  readonly accepted: Set<NodeId>;
}

export class Proposer {
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  ballot = 0;
  /** The last slot for which a value may have been chosen before it led. */
  inherited = 0;
  /** The last slot for which it has proposed a value, or need not. */
  last = 0;
  readonly #majority: number;
  readonly #members: number;
  readonly #place: number;
  readonly #bugs: ReadonlySet<string>;
  readonly #promises = new Map<NodeId, readonly Vote[]>();
  /** By slot: what waits for a majority. */
  readonly #proposed = new Map<number, Proposed>();
  /** By member: when the latest message that it has answered was sent. */
  readonly #heard = new Map<NodeId, number>();

  constructor(id: NodeId, members: readonly NodeId[], bugs: ReadonlySet<string>) {
    this.#place = members.indexOf(id);
    this.#members = members.length;
    this.#majority = Math.floor(members.length / 2) + 1;
    this.#bugs = bugs;
  }

  /**
   * Begins phase 1 in the lowest of its ballots that is above another one. No two members have one
   * in common ("Paxos Made Live", section 4.1).
   */
  prepare(above: number): number {
    const rounds = Math.floor((above - this.#place) / this.#members) + 1;
    this.role = 'candidate';
    this.ballot = rounds * this.#members + this.#place;
    return this.ballot;
  }

  /** Gives up its ballot. What it has proposed may still be chosen. */
  stop(): void {
    this.role = 'follower';
    this.#promises.clear();
    this.#proposed.clear();
  }

  /**
   * Takes a promise. Once a majority has given one it leads, and what it must propose before
   * anything else is returned. `open`: the first slot for which it does not know what was chosen.
   */
  promised(from: NodeId, votes: readonly Vote[], open: number, now: number): Proposal[] | null {
    this.#promises.set(from, votes);
    if (this.#promises.size < this.#majority) return null;
    this.role = 'leader';
    const reported = this.#reportedVotes();
    this.last = open - 1;
    this.inherited = Math.max(this.last, ...reported.keys());
    const proposals: Proposal[] = [];
    while (this.last < this.inherited && !this.#bugs.has('ignored-votes')) {
      // Where a majority has not voted nothing was chosen. A no-op closes the gap, so that what
      // comes after it can be applied (section 3).
      proposals.push(this.propose(reported.get(this.last + 1)?.value ?? null, now));
    }
    return proposals;
  }

  /** Puts a value into the next slot. */
  propose(value: Json, now: number): Proposal {
    const slot = ++this.last;
    this.#proposed.set(slot, { value, at: now, accepted: new Set() });
    return { slot, value };
  }

  /** Takes a vote. Returns what was chosen by it: a majority has voted now. */
  accepted(from: NodeId, slot: number): Proposal | null {
    const proposed = this.#proposed.get(slot);
    proposed?.accepted.add(from);
    if (proposed === undefined || proposed.accepted.size < this.#majority) return null;
    this.#proposed.delete(slot);
    return { slot, value: proposed.value };
  }

  /** Whether a member has not accepted yet what was proposed before a time. */
  awaits(member: NodeId, slot: number, before: number): boolean {
    const proposed = this.#proposed.get(slot);
    return proposed !== undefined && proposed.at < before && !proposed.accepted.has(member);
  }

  /** A member has answered what was sent at this time. Whether a majority has followed since. */
  heard(from: NodeId, sentAt: number): boolean {
    const { confirmedAt } = this;
    this.#heard.set(from, Math.max(sentAt, this.#heard.get(from) ?? 0));
    return this.confirmedAt > confirmedAt;
  }

  /** A majority has followed after this moment. */
  get confirmedAt(): number {
    const times = [...this.#heard.values()].sort((a, b) => b - a);
    return times[this.#majority - 1] ?? Number.NEGATIVE_INFINITY;
  }

  /** By slot the vote of the highest ballot: its value is the only one that may be chosen (P2c). */
  #reportedVotes(): Map<number, Vote> {
    const highest = new Map<number, Vote>();
    for (const vote of [...this.#promises.values()].flat()) {
      const known = highest.get(vote.slot);
      if (known === undefined || vote.ballot > known.ballot) highest.set(vote.slot, vote);
    }
    return highest;
  }
}
