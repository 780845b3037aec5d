// The map of a cluster: its groups, their voters, and its gateways. Plans, scenarios and checks read
// it instead of counting nodes. The config declares it, and a run fills in what is missing.

import type { NodeId } from '../node/types.ts';

type Nodes = readonly NodeId[];

/** Nodes that replicate the same data. A node can be in several groups. */
export interface Group {
  readonly name: string;
  /** The members, including spares that may join later. */
  readonly nodes: Nodes;
  /** The members that count toward a quorum. Default: all. */
  readonly voters?: Nodes | undefined;
  /** The members that hold no data, such as arbiters. */
  readonly witnesses?: Nodes | undefined;
  /** The name of the group that elects its leader. Default: its own voters do. */
  readonly electedBy?: string | undefined;
  /** Absent if it is neither declared nor observed. A run splits a sharded group into its shards. */
  readonly topology?: 'leader' | 'sharded' | 'leaderless' | undefined;
  /** Overrides the system's setting. */
  readonly automaticFailover?: boolean | undefined;
  /** In the map of a run: its leader before the first fault. */
  readonly leader?: NodeId | undefined;
  /** In the map of a run: set if the group is one of several shards that `status` reported. */
  readonly isShard?: true | undefined;
}

/** A cluster before its first fault. */
export interface ClusterMap {
  /** The first is the main group. It holds the busiest data, and faults target it by default. */
  readonly groups: readonly Group[];
  /** The nodes that take requests and are in no group. */
  readonly gateways: Nodes;
  /** The other nodes that are in no group. */
  readonly bystanders: Nodes;
  /** Whether the config has `groups`. */
  readonly isDeclared: boolean;
}

/** The name of the only group of a cluster whose config declares none. */
export const DEFAULT_GROUP = 'cluster';

export function mapOf(
  groups: readonly Group[],
  nodes: Nodes,
  clientNodes: Nodes,
  isDeclared: boolean,
): ClusterMap {
  const outside = nodes.filter((node) => groups.every((group) => !group.nodes.includes(node)));
  return {
    groups,
    gateways: outside.filter((node) => clientNodes.includes(node)),
    bystanders: outside.filter((node) => !clientNodes.includes(node)),
    isDeclared,
  };
}

/** The groups that elect no other one hold the data, so they come first. */
export function dataGroupsFirst(groups: readonly Group[]): readonly Group[] {
  const rank = ({ name, nodes }: Group): number =>
    nodes.length < 2 ? 2 : Number(groups.some(({ electedBy }) => electedBy === name));
  return groups.toSorted((a, b) => rank(a) - rank(b));
}

export function votersOf({ nodes, voters = nodes }: Pick<Group, 'nodes' | 'voters'>): Nodes {
  return nodes.filter((node) => voters.includes(node));
}

/** Whether the map says no more than that all nodes are equal members. */
export function isPlain({ groups, gateways, bystanders, isDeclared }: ClusterMap): boolean {
  const isUniform =
    groups.length === 1 && (groups[0]?.voters ?? groups[0]?.witnesses) === undefined;
  return !isDeclared && isUniform && gateways.length + bystanders.length === 0;
}

/** For example "database: pg1 (leader), pg2, pg3; dcs: etcd1; clients reach haproxy". */
export function describeMap({ groups, gateways, bystanders, isDeclared }: ClusterMap): string {
  const hasNames = isDeclared || groups.length > 1;
  return [
    ...groups.map((group) => `${hasNames ? `${group.name}: ` : ''}${describeMembers(group)}`),
    ...(gateways.length > 0 ? [`clients reach ${gateways.join(', ')}`] : []),
    ...(bystanders.length > 0 ? [`in no group: ${bystanders.join(', ')}`] : []),
  ].join('; ');
}

function describeMembers(group: Group): string {
  const { nodes, leader, witnesses = [] } = group;
  const describe = (node: NodeId): string => {
    if (node === leader) return `${node} (leader)`;
    if (witnesses.includes(node)) return `${node} (witness)`;
    return votersOf(group).includes(node) ? node : `${node} (non-voter)`;
  };
  return nodes
    .toSorted((a, b) => Number(b === leader) - Number(a === leader))
    .map(describe)
    .join(', ');
}

/** The map of a cluster of equal nodes. */
export function plainMap(nodes: Nodes): ClusterMap {
  return mapOf([{ name: DEFAULT_GROUP, nodes }], nodes, nodes, false);
}

/** The map after membership changes. A node that it does not list has joined the main group. */
export function withMembers(map: ClusterMap, members: Nodes): ClusterMap {
  const listed = [...map.groups.flatMap(({ nodes }) => nodes), ...map.gateways, ...map.bystanders];
  const groups = map.groups.map((group, index) => {
    const joined = index === 0 ? members.filter((node) => !listed.includes(node)) : [];
    const nodes = members.filter((node) => group.nodes.includes(node) || joined.includes(node));
    return { ...group, nodes, ...(group.voters && { voters: [...group.voters, ...joined] }) };
  });
  return { ...map, groups };
}

/** Finds a group by its name, or else by a member, because shards may have random names. */
export function findGroup({ groups }: ClusterMap, name: string): Group | undefined {
  return (
    groups.find((group) => group.name === name) ?? groups.find(({ nodes }) => nodes.includes(name))
  );
}
