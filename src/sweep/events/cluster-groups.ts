// Finds the group that a scenario targets, and decides which scenarios suit a group.

import { type Scenario, scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { shardTarget, splitName } from '../../../nemeses/scenario/targets.ts';
import type { RunSpec } from '../../run/types.ts';
import { type ClusterMap, type Group, plainMap, votersOf } from '../../system/cluster-map.ts';
import { nodeNames } from '../../system/node-names.ts';
import { canFailOver } from '../../system/quorum.ts';
import type { ClusterFacts } from './cluster-facts.ts';

/** Without a map, all nodes are equal members. */
export function mainGroup(map: ClusterMap | undefined, spec: RunSpec): Group {
  return (map ?? plainMap(nodeNames(spec))).groups[0] as Group;
}

/** The part after `@` in the names of the group's scenarios. */
export function targetOf(group: Group, { groups }: ClusterMap): string {
  const member = group.nodes
    .toSorted()
    .find((node) => groups.every((other) => other === group || !other.nodes.includes(node)));
  return group.isShard && member !== undefined ? shardTarget(member) : group.name;
}

/** Undefined if the scenario targets the main group or a gateway. */
export function otherGroupOf(map: ClusterMap | undefined, scenario: string): Group | undefined {
  if (scenarioNamed(scenario)?.group === undefined) return undefined;
  return map?.groups.find((group) => targetOf(group, map) === splitName(scenario).target);
}

/** Whether the scenario's group had a known leader in the first cluster. */
export function hasLeaderIn(cluster: ClusterFacts | undefined, scenario: string): boolean {
  const group = otherGroupOf(cluster?.map, scenario);
  return group === undefined ? cluster?.hasLeader === true : group.leader !== undefined;
}

export function fitsGroup(
  { votersMin = 2, suitsPair, isRehearsal }: Scenario,
  group: Group,
  map: ClusterMap,
): boolean {
  // A shard without a replica must still keep its data when it is disturbed.
  if (isRehearsal && group.isShard) return true;
  return suitsPair ? canFailOver(group, map) : votersOf(group).length >= votersMin;
}

/** Only the config can rule out a hidden leader of the main group. */
export function isLeaderless(cluster: ClusterFacts | undefined): boolean {
  return cluster?.topology?.kind === 'leaderless' && cluster.topology.source === 'config';
}
