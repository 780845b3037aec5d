// The part of a cluster that a scenario applies to: all members, or the nodes of the busiest shard.

import { majorityOf } from '../../../nemeses/parts/targets.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live-run.ts';

export class Scope {
  /** False if the nodes take turns in place of roles. */
  readonly hasLeader: boolean;
  readonly isShard: boolean;
  readonly #live: LiveRun;

  /** Call it once the topology is known. */
  constructor(live: LiveRun, ignoresRoles: boolean) {
    const { leaders, lastElected } = live.reactions.leadership;
    const kind = live.topology.found?.kind ?? (leaders.length <= 1 ? 'leader' : 'unknown');
    this.#live = live;
    this.hasLeader = !ignoresRoles && lastElected !== null && ['leader', 'sharded'].includes(kind);
    this.isShard = this.hasLeader && kind === 'sharded';
  }

  /** Unless the config says otherwise, the nodes that take writes may be mere frontends of the others. */
  get nodes(): readonly NodeId[] {
    const { topology, roster } = this.#live;
    return this.isShard || topology.found?.source === 'config' ? topology.group : roster.members;
  }

  /** The fewest nodes that can have a leader. A primary with one replica relies on outside voters. */
  get quorum(): number {
    const { length } = this.nodes;
    return this.isShard && length === 2 ? 1 : majorityOf(length);
  }

  /** Whether the nodes all take the same writes, so that any majority of them could serve. */
  get hasPeers(): boolean {
    const { found, group } = this.#live.topology;
    return found?.kind === 'leaderless' && group.length === this.nodes.length;
  }

  /** Writes show the primary of a shard, but not its replicas. */
  get knowsFollowers(): boolean {
    return !this.isShard || this.#live.topology.found?.group !== undefined;
  }

  get lacksReplica(): boolean {
    return this.isShard && this.nodes.length === 1;
  }

  includes(write: Op): boolean {
    return !this.isShard || this.#live.topology.concerns(write);
  }
}
