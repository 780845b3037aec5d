// How a cluster divides its writes among its nodes.

import { sentenceList } from '../base/text.ts';
import type { NodeId } from '../node/types.ts';

export const topologyKinds = ['leader', 'sharded', 'leaderless'] as const;
export type TopologyKind = (typeof topologyKinds)[number];

/** The topology of a cluster before its first fault. */
export interface Topology {
  /** Unless the config states it, `leaderless` only means that several nodes take the same writes. */
  readonly kind: 'leader' | 'sharded' | 'leaderless' | 'unknown';
  readonly source: 'config' | 'status' | 'writes';
  /** With shards, the first one is the target of the faults that aim at a leader. */
  readonly leaders: readonly NodeId[];
  /** The nodes of that leader's shard, if they are known, or the nodes that form quorums. */
  readonly group?: readonly NodeId[];
  /** The leaders of the shards that have no other node. */
  readonly unreplicated?: readonly NodeId[];
  /** Why it is `unknown`, or why no leader is visible. */
  readonly reason?: string;
}

const SOURCES: Readonly<Record<Topology['source'], string>> = {
  config: 'as the config states',
  status: 'from status',
  writes: 'from writes',
};

/** For example "one leader (from status)". */
export function describeTopology({ kind, source, leaders, reason }: Topology): string {
  if (kind === 'unknown') return reason === undefined ? kind : `unknown, because ${reason}`;
  const words = {
    leader: 'one leader',
    sharded: `shards led by ${sentenceList(leaders.toSorted())}`,
    leaderless: source === 'config' ? 'leaderless' : 'no visible leader',
  };
  return `${words[kind]} (${SOURCES[source]})`;
}
