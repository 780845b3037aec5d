// Reports the map of a sweep's first cluster, and chooses the scenarios for its groups and gateways.

import { type Scenario, scenarioNamed, suits } from '../../../nemeses/scenario/catalog.ts';
import {
  FIXED,
  type LeaderKind,
  WITH_LEADER,
  WITHOUT_LEADER,
} from '../../../nemeses/scenario/entry.ts';
import { hasTarget, joinName } from '../../../nemeses/scenario/targets.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { ScenariosSoFar } from '../../run/types.ts';
import { type ClusterMap, type Group, votersOf } from '../../system/cluster-map.ts';
import { declaresFixedPrimary } from '../../system/failover.ts';
import { describeTopology } from '../../system/topology.ts';
import { hasTakenOver } from '../../verdict/audit/failover.ts';
import {
  tooSmallGroup,
  topologyWarnings,
  untargetedPart,
} from '../../verdict/untested/topology.ts';
import { includesCore } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { fitsGroup, isLeaderless, mainGroup, otherGroupOf, targetOf } from './cluster-groups.ts';
import { withChurnRuns } from './plan-churn.ts';
import type { PlannedEvents } from './plan-events.ts';
import { namesOnlyScenarios, needsOwnCluster } from './scenario-points.ts';

const TURNS =
  'no single node reported that it leads, so the nodes take turns in place of roles, and no failover was measured';
const FIXED_PRIMARY =
  'the config declares no failover, so the scenarios are those for a fixed primary';
const TAKEN_OVER =
  'another node became the leader despite automaticFailover: false, so the scenarios include failovers';
/** Shards run the same code. The scenarios of this many take about a third as long as the main group's. */
const OTHER_SHARDS_MAX = 4;

/** Call it once `state.cluster` is set. Returns the names of the main group's scenarios. */
export function adoptTopology(
  state: SweepState,
  { topology, cluster: map, warnings = [] }: Partial<ScenariosSoFar>,
  scenarios: readonly Scenario[],
): readonly string[] {
  const cluster: ClusterFacts = {
    ...(state.cluster as ClusterFacts),
    ...(topology && { topology: { kind: topology.kind, source: topology.source } }),
    ...(map && { map }),
  };
  state.cluster = cluster;
  if (topology !== undefined) state.notes.add(`topology: ${describeTopology(topology)}`);
  for (const warning of topologyWarnings(warnings)) state.warnings.add(warning);
  if (!cluster.hasLeader && !isLeaderless(cluster)) state.notes.add(TURNS);
  const group = mainGroup(map, state.sweep.planned.spec);
  const isDeclared = cluster.hasLeader && declaresFixedPrimary(state.sweep.chosen.system, group);
  const isFixed = isDeclared && !hasFailedOver(state, group);
  if (isDeclared) {
    state.cluster = { ...cluster, isFixed };
    state.notes.delete(FIXED_PRIMARY);
    state.notes.add(isFixed ? FIXED_PRIMARY : TAKEN_OVER);
  }
  // `--only` may name a scenario with a failover. A takeover adds scenarios, and removes none.
  const needsFailovers = !isFixed || namesOnlyScenarios(state.sweep.selection.only);
  const kinds: readonly LeaderKind[] = cluster.hasLeader
    ? [...(isDeclared ? FIXED : []), ...(needsFailovers ? WITH_LEADER : [])]
    : WITHOUT_LEADER;
  const suited = scenarios.filter((scenario) => kinds.some((kind) => suits(scenario, kind)));
  const omitted = suited.filter(
    (scenario) => map !== undefined && !fitsGroup(scenario, group, map),
  );
  const names = omitted.map(({ name }) => name);
  if (names.length > 0) state.warnings.note(tooSmallGroup(group, names));
  const fitting = suited.filter((scenario) => !omitted.includes(scenario));
  const replaced = state.sweep.selection.only?.length
    ? []
    : fitting.flatMap((each) => each.replaces ?? []);
  const kept = fitting.map(({ name }) => name).filter((name) => !replaced.includes(name));
  return withChurnRuns(kept, state.sweep);
}

/** The first cluster measures its failover long before its run reports any fact. */
function hasFailedOver({ cluster, audit }: SweepState, group: Group): boolean {
  return cluster?.failoverMs !== undefined || hasTakenOver(audit.facts, group.name);
}

/** Whether a later scenario has disproved the fixed primary for which the sweep chose its scenarios. */
export function outgrewFixedPrimary(state: SweepState): boolean {
  const { cluster, sweep, audit } = state;
  if (cluster === undefined || cluster.isFixed !== true) return false;
  return hasTakenOver(audit.facts, mainGroup(cluster.map, sweep.planned.spec).name);
}

/** Whether this scenario applies only because another node has taken over from a fixed primary. */
export function followsTakeover({ cluster, audit }: SweepState, name: string): boolean {
  const [scenario, group] = [scenarioNamed(name), otherGroupOf(cluster?.map, name)];
  if (scenario === undefined || suits(scenario, 'fixed')) return false;
  return group === undefined
    ? cluster?.isFixed === false && !hasTarget(name)
    : hasTakenOver(audit.facts, group.name);
}

/** The names of the scenarios for the other groups and the gateways. Adds a limit for the rest of the map. */
export function adoptOtherParts(state: SweepState, events: PlannedEvents): readonly string[] {
  const { cluster, sweep, audit } = state;
  const map = cluster?.map;
  if (map === undefined) return [];
  const leaveOut = (names: readonly string[], why: string, subject = sentenceList(names)): void => {
    if (names.length > 0) state.warnings.add(untargetedPart(subject, why));
  };
  const aim = (scenarios: readonly Scenario[], target: string): readonly string[] => {
    if (scenarios.length === 0)
      leaveOut([target], 'the sweep lacks a suitable nemesis, such as kill');
    return scenarios.map(({ name }) => joinName(name, target));
  };
  const surplus = surplusShards(map);
  leaveOut(
    map.bystanders,
    'a node in no group gets no fault; list it in `groups`, or in `clientServices` if it is a gateway',
  );
  leaveOut(
    surplus.map(({ name }) => name),
    `a sweep tests the busiest shard and ${OTHER_SHARDS_MAX} others`,
    count(surplus.length, 'further shard'),
  );
  const { catalog, besideMain } = events;
  const kindOf = (group: Group): LeaderKind => {
    if (!group.leader) return 'none';
    return declaresFixedPrimary(sweep.chosen.system, group) &&
      !hasTakenOver(audit.facts, group.name)
      ? 'fixed'
      : 'known';
  };
  const ofGroup = (group: Group): readonly Scenario[] =>
    votersOf(group).length === 1
      ? besideMain.filter(({ restarts }) => restarts === 'group')
      : scenariosOfGroup(
          group,
          catalog.filter((each) => fitsGroup(each, group, map)),
          includesCore(sweep.selection),
          kindOf(group),
        );
  const ofGateway = besideMain.filter(({ restarts }) => restarts === 'gateway');
  const main = mainGroup(map, sweep.planned.spec);
  return [
    ...map.groups
      .filter((group) => group !== main && !surplus.includes(group))
      .flatMap((group) => aim(ofGroup(group), targetOf(group, map))),
    ...map.gateways.flatMap((gateway) => aim(ofGateway, gateway)),
    ...besideMain
      .filter((each) => !each.restarts && map.gateways.length > 0 && fitsGroup(each, main, map))
      .map(({ name }) => name),
  ];
}

/** Sorted, so that each sweep of the same cluster chooses the same shards. */
function surplusShards(map: ClusterMap): readonly Group[] {
  return map.groups
    .slice(1)
    .filter(({ isShard }) => isShard)
    .sort((a, b) => targetOf(a, map).localeCompare(targetOf(b, map), 'en', { numeric: true }))
    .slice(OTHER_SHARDS_MAX);
}

function scenariosOfGroup(
  group: Group,
  fitting: readonly Scenario[],
  isCore: boolean,
  kind: LeaderKind,
): readonly Scenario[] {
  // Both are isolations if the sweep may partition.
  const basic = [
    fitting.find(({ isRehearsal }) => isRehearsal),
    fitting.find(({ losesQuorum }) => losesQuorum),
  ];
  const isFurther = (scenario: Scenario): boolean =>
    scenario.isRehearsal ??
    // The busiest shard has the long scenarios on behalf of the others.
    (!group.isShard && suits(scenario, kind) && !needsMainGroup(scenario));
  return fitting.filter((scenario) => basic.includes(scenario) || (isCore && isFurther(scenario)));
}

/** The load causes snapshots only there, and the config's disks, clocks and members describe that group. Churn is too long to repeat. */
function needsMainGroup({ name, steps }: Scenario): boolean {
  return (
    needsOwnCluster({ scenario: name }) ||
    steps.some((step) => 'round' in step || 'transfer' in step) ||
    steps.some((step) => 'await' in step && step.await === 'snapshot')
  );
}
