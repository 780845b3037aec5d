// Finds the group that a scenario targets, and decides which scenarios suit a group.

import { type Scenario, scenarioNamed, suits } from '../../../nemeses/scenario/catalog.ts';
import { hasTarget, shardTarget, splitName } from '../../../nemeses/scenario/targets.ts';
import type { RunSpec } from '../../run/types.ts';
import { type ClusterMap, DEFAULT_GROUP, type Group, votersOf } from '../../system/cluster-map.ts';
import { nodeNames } from '../../system/node-names.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { ClusterFacts } from './cluster-facts.ts';

/** In `core`, a scenario runs on this many clusters, because an event must recur to be learned. */
const TURNS = 2;

/** Without a map, all nodes are equal members. */
export function mainGroup(map: ClusterMap | null | undefined, spec: RunSpec): Group {
  return map?.groups[0] ?? { name: DEFAULT_GROUP, nodes: nodeNames(spec) };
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

function hasOutsideVoters({ electedBy, isShard }: Group): boolean {
  return (electedBy ?? isShard) !== undefined;
}

/** Whether a quorum remains without the leader. */
export function canFailOver(group: Group): boolean {
  return votersOf(group).length >= (hasOutsideVoters(group) ? 2 : 3);
}

export function fitsGroup(
  { votersMin = 2, suitsPair, isRehearsal }: Scenario,
  group: Group,
): boolean {
  // A shard without a replica must still keep its data when it is disturbed.
  if (isRehearsal && group.isShard) return true;
  return suitsPair ? canFailOver(group) : votersOf(group).length >= votersMin;
}

/** How often a scenario must pass. If any voter could be the leader, each takes a turn. */
export function turnsOf({ cluster, sweep }: SweepState, name: string): number {
  const scenario = scenarioNamed(name);
  const group = otherGroupOf(cluster?.map, name) ?? mainGroup(cluster?.map, sweep.planned.spec);
  const turns = hasLeaderIn(cluster, name) ? 1 : votersOf(group).length;
  if (hasTarget(name)) return scenario?.isRehearsal ? turns : 1;
  if (!isScenarioLevel(sweep.selection)) return Math.max(TURNS, turns);
  return scenario && suits(scenario, 'known') && !isLeaderless(cluster) ? turns : 1;
}

/** Only the config can rule out a hidden leader of the main group. */
export function isLeaderless(cluster: ClusterFacts | undefined): boolean {
  return cluster?.topology?.kind === 'leaderless' && cluster.topology.source === 'config';
}
