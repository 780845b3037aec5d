// Chooses the scenarios for the topology of a sweep's first cluster, and reports that topology.

import { type Scenario, scenarioNamed, suits } from '../../../nemeses/scenario/catalog.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { RunResults } from '../../run/types.ts';
import { nodeNames } from '../../system/node-names.ts';
import { describeTopology } from '../../system/topology.ts';
import type { SweepState } from '../state.ts';
import type { ClusterFacts } from './cluster-facts.ts';

const TURNS =
  'no single node reported that it leads, so the nodes take turns in place of roles, and no failover was measured';

/** Call it once `state.cluster` is set. Returns the scenarios that apply. */
export function adoptTopology(
  state: SweepState,
  { topology, warnings = [] }: RunResults,
  scenarios: readonly Scenario[],
): readonly Scenario[] {
  const cluster = state.cluster as ClusterFacts;
  if (topology !== undefined) {
    state.cluster = { ...cluster, topology: { kind: topology.kind, source: topology.source } };
    state.notes.add(`topology: ${describeTopology(topology)}`);
  }
  for (const warning of warnings)
    if (warning.code === 'topology-unknown') state.warnings.add(warning);
  if (!cluster.hasLeader) {
    if (topology?.source !== 'config') state.notes.add(TURNS);
    else if (topology.group !== undefined) return forGroup(state, topology.group, scenarios);
    return scenarios;
  }
  const led = scenarios.filter((scenario) => suits(scenario, 'known'));
  const size = topology?.kind === 'sharded' ? topology.group?.length : undefined;
  if (size === undefined) return led;
  const omitted = led.filter((scenario) => !suitsShard(scenario, size));
  const text = `the scenarios apply to a shard of ${count(size, 'node')}, which is too small for ${sentenceList(omitted.map(({ name }) => name))}`;
  if (omitted.length > 0) state.notes.add(text);
  return led.filter((scenario) => !omitted.includes(scenario));
}

/** For a leaderless cluster in which only some nodes form the quorums. */
function forGroup(
  { sweep, warnings }: SweepState,
  group: readonly NodeId[],
  scenarios: readonly Scenario[],
): readonly Scenario[] {
  const subject = sentenceList(nodeNames(sweep.planned.spec).filter((id) => !group.includes(id)));
  const text = `the scenarios target only ${sentenceList(group)}; to include ${subject}, remove topology: leaderless`;
  warnings.add({ code: 'service-untested', text, subject });
  return scenarios.filter(({ nodesMin = 2 }) => group.length >= nodesMin);
}

/** Whether a scenario must target each node in turn, because any of them could be a leader. */
export function seeksHiddenLeader(cluster: ClusterFacts | undefined, name: string): boolean {
  const scenario = scenarioNamed(name);
  const mayHide = !cluster?.hasLeader && cluster?.topology?.source !== 'config';
  return mayHide && scenario !== undefined && suits(scenario, 'known');
}

/** A primary without a replica must still keep its data when it is disturbed. */
function suitsShard({ nodesMin = 2, suitsPair, isRehearsal }: Scenario, size: number): boolean {
  return size >= (suitsPair ? 2 : nodesMin) || isRehearsal === true;
}
