// What is expected of a group that loses its leader or a minority. The same answer selects the length
// of a wait and its verdict, so the two cannot differ.

import type { ClusterMap, Group } from './cluster-map.ts';
import { votersOf } from './cluster-map.ts';
import { canFailOver, VOTERS_MIN } from './quorum.ts';
import { promisesFailover } from './replication.ts';
import { isCandidateRole, isLeaderRole } from './roles.ts';
import type { System } from './system.ts';

export interface Expectation {
  /** `none`: the group has a fixed primary, too few voters, or a leader that is not known. */
  readonly kind: 'new-leader' | 'majority-serves' | 'none';
  readonly source: 'config' | 'elections-seen' | 'unpromised';
  /**
   * When every failover is required, and not only the first one.
   * - `always`: under any fault that leaves a quorum.
   * - `any-majority`: also if the quorum needs a node that has only just returned.
   * - `first-faults`: until the scenario heals a fault.
   */
  readonly holds: 'always' | 'any-majority' | 'first-faults' | 'once';
  /** The config says that an operator restores a lost quorum. */
  readonly needsOperator: boolean;
  /** False for bundled systems, whose elections take a known time. */
  readonly isMeasured: boolean;
}

/** What a run knows besides the config and the map. Elections can be seen late, so this can change. */
export interface FailoverContext {
  readonly hasLeader: boolean;
  /** The names of the run's nemeses. */
  readonly nemeses: readonly string[];
  /** Whether the system guarantees progress with any majority, given the run's options. */
  readonly needsOnlyMajority: boolean;
  readonly hasSeenElections: boolean;
}

/** What a scenario, and the test before it, have done when a wait for a failover begins. */
export interface PastSteps {
  readonly hasHealed: boolean;
  readonly hasLostQuorum: boolean;
  /** A fault is still in effect during which a correct cluster may elect no leader. */
  readonly mayPreventFailover: boolean;
  readonly hasFailedOver: boolean;
  /** An earlier wait of this run or its sweep has used the whole limit. */
  readonly hasWaited: boolean;
}

/** Unless it is `optional`, a wait gets the whole limit. Only a `required` failover must occur. */
export type Demand = 'required' | 'awaited' | 'optional';

export function expectationOf(
  system: System,
  group: Group,
  map: ClusterMap,
  context: FailoverContext,
): Expectation {
  const source = sourceOf(system, group, context);
  const isAutomatic = (group.automaticFailover ?? system.recovery?.automaticFailover) !== false;
  const isReplaced = context.hasLeader && isAutomatic && canFailOver(group, map);
  return {
    kind: isReplaced ? 'new-leader' : hasPeers(group, map) ? 'majority-serves' : 'none',
    source,
    holds: extentOf(system, group, map, source, context),
    needsOperator: system.afterOutage !== undefined,
    isMeasured: system.recovery !== undefined,
  };
}

/** For a wait during which a quorum is connected. */
export function demandOf(expectation: Expectation, past: PastSteps): Demand {
  const { kind, source, holds } = expectation;
  // After other faults, such as the loss of its quorum, a correct cluster may wait for all nodes.
  if (kind === 'majority-serves')
    return source === 'unpromised' || past.hasHealed || past.mayPreventFailover
      ? 'optional'
      : 'required';
  if (kind === 'none' || (past.hasLostQuorum && expectation.needsOperator)) return 'optional';
  const isCovered = holds === 'any-majority' || (holds === 'first-faults' && !past.hasHealed);
  if (holds === 'always' || (isCovered && !past.mayPreventFailover)) return 'required';
  if (past.hasFailedOver || !expectation.isMeasured) return 'optional';
  if (source !== 'unpromised') return 'required';
  return past.hasWaited ? 'optional' : 'awaited';
}

function sourceOf(system: System, group: Group, context: FailoverContext): Expectation['source'] {
  const stated = group.automaticFailover ?? system.recovery?.automaticFailover;
  if (stated !== undefined) return stated ? 'config' : 'unpromised';
  // `deposesLeader` is a promise about one fault, so it applies only to the runs that select it.
  const isDeposed = system.faults?.some(
    ({ name, deposesLeader }) => deposesLeader && context.nemeses.includes(name),
  );
  if (promisesFailover(system) || isDeposed) return 'config';
  const holdsElections =
    context.needsOnlyMajority || context.hasSeenElections || system.roles.some(isCandidateRole);
  return holdsElections ? 'elections-seen' : 'unpromised';
}

function extentOf(
  system: System,
  group: Group,
  map: ClusterMap,
  source: Expectation['source'],
  { needsOnlyMajority }: FailoverContext,
): Expectation['holds'] {
  // Writes show the primary of a shard, but not its replicas.
  if (group.topology === 'sharded') return 'once';
  if (needsOnlyMajority && !group.isShard) return 'always';
  if (source !== 'config') return 'once';
  return isMajorityEnough(group, map) && system.progressCore !== 'all'
    ? 'any-majority'
    : 'first-faults';
}

/**
 * Whether any majority has a member that may lead. In a pair, or beside a witness, the remaining
 * copy may be stale. Outside voters have their own rules, such as Patroni's synchronous standby.
 */
function isMajorityEnough(group: Group, { isDeclared, bystanders }: ClusterMap): boolean {
  const { isShard, electedBy, witnesses = [] } = group;
  if (votersOf(group).length < VOTERS_MIN || witnesses.length > 0) return false;
  // Unless the config has `groups`, a bystander may be such a voter.
  return !isShard && electedBy === undefined && (isDeclared || bystanders.length === 0);
}

/**
 * Whether the group is meant to recover by itself if a minority fails before the last one has rejoined.
 * A bundled system tolerates any sequence of faults.
 */
export function recoversFromOverlaps(system: System, group: Group, map: ClusterMap): boolean {
  if (system.recovery === undefined) return true;
  const needsAll = system.progressCore === 'all' || system.afterOutage !== undefined;
  return !needsAll && !declaresFixedPrimary(system, group) && isMajorityEnough(group, map);
}

/** Whether the config says that no other node takes over. The primaries of shards are not its subject. */
export function declaresFixedPrimary({ recovery }: System, group: Group): boolean {
  if (group.isShard || group.topology === 'sharded') return false;
  return (group.automaticFailover ?? recovery?.automaticFailover) === false;
}

/** Whether the members are known to replicate the same data, and show no leader. */
export function hasPeers(group: Group, { isDeclared }: ClusterMap): boolean {
  return (group.topology ?? (isDeclared && 'leaderless')) === 'leaderless';
}

/** Whether the config names a leader's role. A run in which no node has that role is `unknown`. */
export function declaresLeader({ recovery, roles }: System): boolean {
  return recovery?.leaderRole !== undefined || roles.some(isLeaderRole);
}
