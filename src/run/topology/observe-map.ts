// Completes the map of a cluster from what its nodes reported before the first fault.

import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import { type ClusterMap, DEFAULT_GROUP, type Group, mapOf } from '../../system/cluster-map.ts';
import { VOTERS_MIN } from '../../system/quorum.ts';
import { isElectorRole, isLearnerRole, isWitnessRole } from '../../system/roles.ts';
import type { Topology } from '../../system/topology.ts';
import { leadersOf, shardsIn, statusesIn } from './group-statuses.ts';

type Nodes = readonly NodeId[];

export interface Observation {
  readonly declared: ClusterMap | null;
  /** That of the main group. */
  readonly topology: Topology;
  readonly statuses: Statuses;
  readonly nodes: Nodes;
  readonly clientNodes: Nodes;
  /** The nodes that are known to only forward requests. */
  readonly gateways: Nodes;
}

export function observeMap(seen: Observation): ClusterMap {
  const { declared, statuses, nodes, clientNodes } = seen;
  const [main, ...others] = declared?.groups ?? inferGroups(seen);
  const groups = [
    ...mainGroups(main as Group, seen),
    ...others.flatMap((group) => {
      const shards = shardsOf(group, statuses);
      return shards.length > 0 ? shards : withLeader(group, statuses);
    }),
  ];
  const described = groups.map((group) => withSpecialMembers(group, statuses));
  return mapOf(described, nodes, clientNodes, declared !== null);
}

function inferGroups(seen: Observation): readonly Group[] {
  const members = inferMembers(seen);
  const electors = members.filter((node) => isElectorRole(seen.statuses.get(node)?.role));
  const nodes = members.filter((node) => !electors.includes(node));
  if (electors.length === 0 || nodes.length === 0) return [{ name: DEFAULT_GROUP, nodes: members }];
  return [
    { name: 'data', nodes, electedBy: 'sentinels' },
    { name: 'sentinels', nodes: electors, topology: 'leaderless' },
  ];
}

/** Without evidence, a node is a member, because the nodes with clients may be mere frontends. */
function inferMembers({ topology, statuses, nodes, clientNodes, gateways }: Observation): Nodes {
  const { kind, source, leaders, group } = topology;
  const candidates = nodes.filter((node) => !gateways.includes(node));
  if (source === 'config') return group ?? candidates;
  if (kind !== 'leader') return candidates;
  const takingPart = candidates.filter((node) => {
    const { role, leader } = statuses.get(node) ?? {};
    return clientNodes.includes(node) || leaders.includes(node) || role !== 'node' || leader;
  });
  return takingPart.length >= (source === 'status' ? 2 : VOTERS_MIN) ? takingPart : candidates;
}

/** The main group, or its shards with the busiest one first. */
function mainGroups(main: Group, { topology, statuses }: Observation): readonly Group[] {
  const { kind, leaders, group = main.nodes } = topology;
  const [leader] = leaders;
  if (kind === 'sharded' && topology.source === 'status') {
    const isBusiest = (shard: Group): number =>
      Number(shard.leader === leader && String(shard.nodes) === String(group));
    return shardsOf(main, statuses).toSorted((a, b) => isBusiest(b) - isBusiest(a));
  }
  const arePeers = main.nodes.every((node) => group.includes(node) || !statuses.has(node));
  if (kind === 'unknown' || !arePeers) return [main];
  return [{ ...main, topology: kind, ...(leader !== undefined && { leader }) }];
}

function shardsOf(group: Group, statuses: Statuses): readonly Group[] {
  return shardsIn(statusesIn(group, statuses)).map((shard) =>
    withLeader({ ...group, ...shard, topology: 'leader', isShard: true }, statuses),
  );
}

function withLeader(group: Group, statuses: Statuses): Group {
  const [leader, rival] = leadersOf(group, statuses);
  return leader === undefined || rival !== undefined
    ? group
    : { ...group, topology: 'leader', leader };
}

/** Fills in the witnesses and voters from their roles, unless the config lists them. */
function withSpecialMembers(group: Group, all: Statuses): Group {
  const statuses = statusesIn(group, all);
  const witnesses = group.nodes.filter((node) => isWitnessRole(statuses.get(node)?.role));
  const voters = group.nodes.filter((node) => !isLearnerRole(statuses.get(node)?.role));
  // Learners beside fewer voters are probably waiting for their promotion.
  const hasLearners = voters.length < group.nodes.length && voters.length >= VOTERS_MIN;
  return {
    ...group,
    ...(witnesses.length > 0 && { witnesses: group.witnesses ?? witnesses }),
    ...(hasLearners && { voters: group.voters ?? voters }),
  };
}
