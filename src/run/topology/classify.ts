// Concludes a topology from the statuses of the nodes, or from the results of their writes.

import { sentenceList } from '../../base/text.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import { leadersIn } from '../../system/roles.ts';
import type { Topology } from '../../system/topology.ts';
import { leadersOf, shardsIn } from './group-statuses.ts';
import type { WriteResult } from './write-results.ts';

/**
 * Nodes that lead in turn decline at least half of their writes. Peers without a leader decline a
 * few at most, for example because of a conflict.
 */
const DECLINED_SHARE_MAX = 1 / 3;
/** Behind a gateway, writes do not show their shard, so only its name rules out the config servers. */
const METADATA_SHARD = /cfg|config|csrs/i;

export function unknownTopology(
  source: Topology['source'],
  reason: string,
  leaders: readonly NodeId[] = [],
): Topology {
  return { kind: 'unknown', source, leaders, reason };
}

/** Null unless the statuses show one leader, or name several shards. */
export function topologyOfStatuses(
  statuses: Statuses,
  writes: readonly WriteResult[],
): Topology | null {
  const source = 'status';
  const leaders = leadersIn(statuses);
  const shards = shardsIn(statuses);
  if (shards.length === 0) return leaders.length === 1 ? { kind: 'leader', source, leaders } : null;
  const unsettled = shards.find((shard) => leadersOf(shard, statuses).length !== 1);
  if (unsettled !== undefined) {
    const reason = `the shard of ${unsettled.nodes[0]} did not have exactly one leader`;
    return unknownTopology(source, reason, leaders);
  }
  const unreplicated = shards.flatMap(({ nodes }) => (nodes.length === 1 ? nodes : []));
  const rank = ({ name, nodes }: (typeof shards)[number]): number =>
    nodes.length === 1 ? -2 : METADATA_SHARD.test(name) ? -1 : servedBy(nodes, writes);
  const ranked = shards.toSorted((a, b) => rank(b) - rank(a));
  return {
    kind: 'sharded',
    source,
    leaders: [...new Set(ranked.flatMap((shard) => leadersOf(shard, statuses)))],
    group: ranked[0]?.nodes ?? [],
    ...(unreplicated.length > 0 && { unreplicated }),
  };
}

export function topologyOfWrites(writes: readonly WriteResult[]): Topology {
  const source = 'writes';
  const served = writes.filter(({ outcome }) => outcome === 'served');
  const servers = [...new Set(served.map(({ node }) => node))].sort(
    (a, b) => servedBy([b], served) - servedBy([a], served),
  );
  const ownerOf = new Map(served.map(({ key, node }) => [key, node]));
  if (servers.length === 0 || writes.every(({ node }) => node === servers[0]))
    return unknownTopology(source, 'too few writes succeeded before the first fault');
  if (servers.length === 1) return { kind: 'leader', source, leaders: servers };
  const unserved = writes.filter(
    ({ node, outcome }) => servers.includes(node) && ['declined', 'failed'].includes(outcome),
  );
  const refusesOthers = unserved.some(({ key, node }) => (ownerOf.get(key) ?? node) !== node);
  if (refusesOthers && served.every(({ key, node }) => ownerOf.get(key) === node))
    return { kind: 'sharded', source, leaders: servers };
  if (unserved.length <= DECLINED_SHARE_MAX * (unserved.length + served.length))
    return { kind: 'leaderless', source, leaders: [] };
  const names = sentenceList(servers.toSorted());
  return unknownTopology(source, `${names} each served and refused writes to the same keys`);
}

export function servedBy(nodes: readonly NodeId[], writes: readonly WriteResult[]): number {
  return writes.filter(({ node, outcome }) => outcome === 'served' && nodes.includes(node)).length;
}
