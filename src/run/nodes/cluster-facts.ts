// What the checks of each node need to know about their cluster.

import type { NodeId } from '../../node/types.ts';
import type { Topology } from '../../system/topology.ts';

export interface ClusterFacts {
  /** All nodes, which errors may name. */
  readonly names: readonly NodeId[];
  readonly clientNodes: () => readonly NodeId[];
  readonly hasOneLeader: () => boolean;
  /** Undefined until the run has concluded it. */
  readonly topology: () => Topology['kind'] | undefined;
}
