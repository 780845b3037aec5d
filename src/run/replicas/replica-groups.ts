// Selects the groups and members that can be compared with each other.

import type { FaultController } from '../../faults/controller.ts';
import type { NodeId } from '../../node/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import type { LiveRun } from '../live/live-run.ts';

/** The groups that hold the workload's data on several nodes, without their witnesses. */
export function dataGroups({ topology }: LiveRun): readonly Group[] {
  const { groups } = topology.map;
  return groups
    .filter(({ name }) => groups.every(({ electedBy }) => electedBy !== name))
    .map((group) => ({
      ...group,
      nodes: group.nodes.filter((node) => !group.witnesses?.includes(node)),
    }))
    .filter(({ nodes }) => nodes.length > 1);
}

/** Whether all members must have the same data. A node in two data groups may have that of both. */
export function hasEqualCopies(group: Group, live: LiveRun): boolean {
  const { found, declared } = live.topology;
  const others = dataGroups(live).filter(({ name }) => name !== group.name);
  if (others.some(({ nodes }) => nodes.some((node) => group.nodes.includes(node)))) return false;
  // Writes alone do not distinguish peers from unrelated servers, or from shards that forward.
  if (group.topology === 'leaderless') return declared !== null || found?.source === 'config';
  return group.topology === 'leader';
}

/** The groups whose statuses showed a single leader before the first fault. */
export function ledGroups({ topology }: LiveRun): readonly Group[] {
  if (topology.found?.kind !== 'leader' || topology.found.source !== 'status') return [];
  return topology.map.groups.filter(
    ({ topology: kind, leader, isShard }) => kind === 'leader' && leader !== undefined && !isShard,
  );
}

/** Without the nodes whose synced data a fault has damaged or wiped. */
export function intactMembers(
  { nodes }: Group,
  { exits }: LiveRun,
  faults: FaultController,
): readonly NodeId[] {
  const undamaged = faults.undamaged();
  return nodes.filter(
    (node) =>
      undamaged.includes(node) && !exits.all.some((exit) => exit.node === node && exit.isDamaged),
  );
}
