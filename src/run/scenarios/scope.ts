// The group that a scenario applies to, as the map of the cluster describes it.

import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import { type Group, votersOf } from '../../system/cluster-map.ts';
import { hasPeers } from '../../system/failover.ts';
import { quorumOf } from '../../system/quorum.ts';
import type { LiveRun } from '../live/live-run.ts';

export class Scope {
  /** False if the nodes take turns in place of roles. */
  readonly hasLeader: boolean;
  readonly #topology: LiveRun['topology'];

  /** Call it once the map is known, and use it while this group is under test. */
  constructor({ topology, reactions }: LiveRun, ignoresRoles: boolean) {
    const { leaders, lastElected } = reactions.leadership;
    this.#topology = topology;
    // A run does not learn the topology of a bundled system.
    const isLed =
      topology.found === null
        ? lastElected !== null && leaders.length <= 1
        : this.group.leader !== undefined;
    this.hasLeader = isLed && !ignoresRoles;
  }

  get group(): Group {
    return this.#topology.target;
  }

  get nodes(): readonly NodeId[] {
    return this.group.nodes;
  }

  get voters(): readonly NodeId[] {
    return votersOf(this.group);
  }

  get quorum(): number {
    return quorumOf(this.group, this.#topology.map);
  }

  /** Whether the nodes are known to replicate the same data, and show no leader. */
  get hasPeers(): boolean {
    return hasPeers(this.group, this.#topology.map);
  }

  /** Writes show the primary of a shard, but not its replicas. */
  get knowsFollowers(): boolean {
    return !this.hasLeader || this.group.topology !== 'sharded';
  }

  get lacksReplica(): boolean {
    return this.hasLeader && this.group.isShard === true && this.nodes.length === 1;
  }

  includes(write: Op): boolean {
    return this.hasLeader ? this.#topology.concerns(write) : !this.#topology.mayServeOnlyOthers;
  }
}
