// Compares the groups that a config declares with what their members report.

import { sentenceList } from '../../base/text.ts';
import type { Statuses } from '../../faults/survey.ts';
import { type ClusterMap, type Group, votersOf } from '../../system/cluster-map.ts';
import { awaitsLeader, isGatewayRole, leadersIn } from '../../system/roles.ts';
import { leadersOf, shardsIn, statusesIn } from './group-statuses.ts';

/** One sentence for each group that the statuses contradict. */
export function contradictionsOf(map: ClusterMap | null, statuses: Statuses): readonly string[] {
  return (map?.groups ?? []).flatMap((group, index) => {
    const seen = contradictionOf(group, statusesIn(group, statuses), index === 0);
    if (seen === null) return [];
    return `the config declares the group ${group.name}, but ${seen}; correct its nodes, topology or status`;
  });
}

function contradictionOf(group: Group, statuses: Statuses, isMain: boolean): string | null {
  const { nodes, topology, witnesses = [] } = group;
  const reported = [...statuses].flatMap(([node, status]) => (status ? { ...status, node } : []));
  const gateway = reported.find(({ role }) => isGatewayRole(role));
  if (gateway !== undefined) return `${gateway.node} reported the role ${gateway.role}`;
  const stray = reported.find(({ leader }) => leader && !nodes.includes(leader));
  if (stray !== undefined) return `${stray.node} follows ${stray.leader}, which is not a member`;
  const shards = shardsIn(statuses);
  if (shards.length > 1 && (topology ?? 'sharded') !== 'sharded')
    return `its members reported the shards ${sentenceList(shards.map(({ name }) => name))}`;
  const unsettled = shards.find((shard) => leadersOf(shard, statuses).length !== 1);
  if (unsettled !== undefined) return `its shard ${unsettled.name} did not have exactly one leader`;
  if (shards.length > 0 || topology === 'sharded') return null;

  const leaders = leadersIn(statuses);
  const [leader] = leaders;
  const roles = reported.map(({ node, role }) => `${node}: ${role}`).join(', ');
  if (topology === 'leaderless')
    return leaders.length === 1 && reported.length > 1 ? `${leader} led it (${roles})` : null;
  if (leaders.length > 1) return `${sentenceList(leaders)} each led at the start`;
  if (leader === undefined) {
    // Without roles, the writes may still show the leader of the main group.
    const needsLeader = reported.some(
      ({ role }) => awaitsLeader(role) || (topology === 'leader' && (role !== 'node' || !isMain)),
    );
    return needsLeader ? `none of its members led (${roles})` : null;
  }
  if (witnesses.includes(leader)) return `its witness ${leader} led it`;
  return votersOf(group).includes(leader) ? null : `${leader} led it, and is not among its voters`;
}
