// The map of a run's cluster, for the terminal and the HTML report.

import type { RunResults } from '../../results/run.ts';
import { type ClusterMap, isPlain } from '../../system/cluster-map.ts';

/** Null if the run has no map, no group, or only equal members. */
export function shownMap(results: Pick<RunResults, 'cluster'> | null): ClusterMap | null {
  const map = results?.cluster;
  return map === undefined || map.groups.length === 0 || isPlain(map) ? null : map;
}

/** The names of a node's groups, or `gateway`; empty for a bystander. */
export function groupLabel({ groups, gateways }: ClusterMap, node: string): string {
  if (gateways.includes(node)) return 'gateway';
  return groups.flatMap(({ name, nodes }) => (nodes.includes(node) ? [name] : [])).join(', ');
}
