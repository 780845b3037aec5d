// Decides whether faults have taken a group's quorum. Nodes that fail by themselves do not count,
// because the operator's step would then hide a failure to recover from a lesser fault.

import type { Asks } from '../../faults/vocabulary/asks.ts';
import { isStopped, statusOf } from '../../faults/wanted.ts';
import type { NodeId } from '../../node/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import { hasMajorities } from '../../system/quorum.ts';

export interface OutageWatchParts {
  group(): Group;
  /** Whether a node responded to the latest poll. */
  responds(node: NodeId): boolean;
  /** Whether a node has taken part in the group since that time. */
  hasRejoined(node: NodeId, since: number): boolean;
}

export class OutageWatch {
  /** When the group last lacked a quorum. Null if it has come back since. */
  lostAt: number | null = null;
  readonly #parts: OutageWatchParts;
  #asks: readonly Asks[] = [];
  /** When a fault last kept each member away, until that member has rejoined. */
  readonly #awayAt = new Map<NodeId, number>();

  constructor(parts: OutageWatchParts) {
    this.#parts = parts;
  }

  /** Call it whenever the desired state changes, and regularly in between. */
  update(now: number, asks: readonly Asks[] = this.#asks): void {
    this.#asks = asks;
    const group = this.#parts.group();
    for (const [node, time] of this.#awayAt)
      if (this.#parts.hasRejoined(node, time)) this.#awayAt.delete(node);
    const running = group.nodes.filter((node) => {
      const status = statusOf(node, asks);
      return status === 'running' || (status === 'doomed' && this.#parts.responds(node));
    });
    const present = this.#withQuorum(group, running);
    if (present.length === group.nodes.length) return;
    for (const node of group.nodes) if (!present.includes(node)) this.#awayAt.set(node, now);
    const joined = present.filter((node) => !this.#awayAt.has(node));
    if (this.#withQuorum(group, joined).length === 0) this.lostAt = now;
  }

  /** The group worked at this time, which ends any earlier outage. */
  noteService(time: number): void {
    if (this.lostAt !== null && time > this.lostAt) this.lostAt = null;
  }

  /** Those of the nodes that reach a quorum, directly or through one other node. */
  #withQuorum(group: Group, nodes: readonly NodeId[]): readonly NodeId[] {
    if (group.electedBy !== undefined) return nodes;
    const isCut = (from: NodeId, to: NodeId): boolean =>
      isStopped({ from, to }, this.#asks, 'cut', 'clogged');
    const sides = nodes.map((node) =>
      nodes.filter((peer) => !isCut(node, peer) && !isCut(peer, node)),
    );
    return [...new Set(sides.filter((side) => hasMajorities([group], side)).flat())];
  }
}
