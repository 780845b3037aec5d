// Replaces parts of a cluster, without listing the abilities that stay as they are.

import type { Cluster } from '../types.ts';

/** A view of a started cluster with some members replaced. */
export function wrapCluster(cluster: Cluster, replaced: Partial<Cluster>): Cluster {
  return {
    // Abilities are own properties. The core may be methods and getters of a class.
    ...cluster,
    facts: cluster.facts,
    nodeState: (node, isPoll) => cluster.nodeState(node, isPoll),
    onNodeExit: (callback) => cluster.onNodeExit(callback),
    onFailure: (callback) => cluster.onFailure(callback),
    stop: () => cluster.stop(),
    ...replaced,
  };
}
