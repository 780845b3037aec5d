// Follows the leader through the polled statuses, and counts failovers.
//
// A deposed leader that is isolated or paused keeps claiming to lead, and many systems report no
// term by which to rank the claims. Only a new claim therefore counts as an election.

import type { NodeId } from '../node/types.ts';
import { claimsToLead, HAS_TERM, hasTerm, isCandidateRole } from '../system/roles.ts';
import type { NodeStatus } from '../system/system.ts';
import type { Statuses } from './survey.ts';

export class Leadership {
  /** The term of each node whose last answer was that it leads; empty if it reports no term. */
  readonly #claims = new Map<NodeId, string>();
  #leaders: readonly NodeId[] = [];
  #lastElected: NodeId | null = null;
  #failovers = 0;
  #elections = 0;

  /** The nodes that claimed to lead in the latest poll. */
  get leaders(): readonly NodeId[] {
    return this.#leaders;
  }

  /** The node with the newest claim, even if it no longer leads. Null if no node has ever led. */
  get lastElected(): NodeId | null {
    return this.#lastElected;
  }

  /** Null if no node has ever led. */
  get failovers(): number | null {
    return this.#lastElected === null ? null : this.#failovers;
  }

  /** The new claims so far. Unlike `failovers`, it includes a leader that is elected again. */
  get elections(): number {
    return this.#elections;
  }

  /** Returns the nodes whose claims are new. */
  polled(statuses: Statuses): readonly NodeId[] {
    const leaders: NodeId[] = [];
    const elected: NodeId[] = [];
    for (const [node, status] of statuses) {
      if (status === null) continue;
      const term = claimIn(status, node);
      if (term === null) {
        this.#claims.delete(node);
        continue;
      }
      if (this.#claims.get(node) !== term) elected.push(node);
      this.#claims.set(node, term);
      leaders.push(node);
    }
    this.#leaders = leaders;
    this.#elections += elected.length;
    const successor = elected.find((node) => node !== this.#lastElected);
    if (successor !== undefined) {
      if (this.#lastElected !== null) this.#failovers++;
      this.#lastElected = successor;
    }
    return elected;
  }
}

export function showsElections({ role, details }: NodeStatus): boolean {
  return isCandidateRole(role) || HAS_TERM in details || hasTerm(details);
}

/** The term in which a node claims to lead (empty if it reports none), or null. */
export function claimIn(status: NodeStatus, node: NodeId): string | null {
  return claimsToLead(status, node) ? String(status.details['term'] ?? '') : null;
}
