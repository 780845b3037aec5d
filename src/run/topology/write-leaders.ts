// Follows a leader through the results of writes, in a cluster whose statuses do not show it.

import type { NodeId } from '../../node/types.ts';
import type { WriteResult } from './write-results.ts';

/** Workloads retire their keys, so a long run only needs the recent ones. */
const KEYS_MAX = 1_000;

interface KeyState {
  /** The node that served its latest write. */
  server: NodeId | null;
  readonly declinedBy: Set<NodeId>;
}

export class WriteLeaders {
  /** As with statuses, a deposed leader stays until it stops serving. */
  readonly #leaders: Set<NodeId>;
  readonly #isSharded: boolean;
  readonly #keys = new Map<string, KeyState>();

  /** `earlier` are the writes that showed this leader. */
  constructor(leader: NodeId, isSharded: boolean, earlier: readonly WriteResult[]) {
    this.#leaders = new Set([leader]);
    this.#isSharded = isSharded;
    for (const { key, node, outcome } of earlier)
      if (outcome === 'served') this.#stateOf(key).server = node;
  }

  has(node: NodeId): boolean {
    return this.#leaders.has(node);
  }

  add({ node, key, outcome }: WriteResult): void {
    const state = this.#stateOf(key);
    const { server, declinedBy } = state;
    const isOfOtherLeader = server !== null && server !== node && this.has(server);
    if (outcome === 'served') {
      // A key that came into use during a long failover has no previous server.
      if (isOfOtherLeader || (server === null && declinedBy.has(node))) this.#leaders.add(node);
      state.server = node;
    } else if (outcome !== 'neutral' && isOfOtherLeader) this.#leaders.delete(node);
    if (outcome === 'declined') declinedBy.add(node);
  }

  #stateOf(key: string): KeyState {
    const name = this.#isSharded ? key : '';
    const state = this.#keys.get(name) ?? { server: null, declinedBy: new Set() };
    this.#keys.set(name, state);
    if (this.#keys.size > KEYS_MAX) this.#keys.delete(this.#keys.keys().next().value as string);
    return state;
  }
}
