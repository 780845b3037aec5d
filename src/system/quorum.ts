// The counting of voters. No other module derives a quorum from a number of nodes.

import type { NodeId } from '../node/types.ts';
import { type ClusterMap, type Group, votersOf } from './cluster-map.ts';

/** One of two voters is not a majority, so a smaller group cannot fail over by itself. */
export const VOTERS_MIN = 3;

/** The fewest voters that are more than half. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** The most voters whose loss leaves a majority. */
export function toleratedOf(voters: number): number {
  return Math.max(0, voters - majorityOf(voters));
}

/** Like `toleratedOf`, but at least one, because a fault needs a target. */
export function minorityOf(voters: number): number {
  return Math.max(1, toleratedOf(voters));
}

/** The fewest voters of a group that can have a leader. */
export function quorumOf(group: Group, map: ClusterMap): number {
  const { length } = votersOf(group);
  // Unless the config has `groups`, a bystander may be a witness or a coordination service.
  const hasOutsideVoters =
    group.electedBy !== undefined ||
    group.isShard ||
    (!map.isDeclared && map.bystanders.length > 0);
  return length < VOTERS_MIN && hasOutsideVoters ? 1 : majorityOf(length);
}

/** Whether a group keeps its quorum if it loses one voter. */
export function canFailOver(group: Group, map: ClusterMap): boolean {
  return quorumOf(group, map) < votersOf(group).length;
}

/** Whether these nodes include a majority of each group. */
export function hasMajorities(groups: readonly Group[], nodes: readonly NodeId[]): boolean {
  return groups
    .map(votersOf)
    .every(
      (voters) => voters.filter((id) => nodes.includes(id)).length >= majorityOf(voters.length),
    );
}
