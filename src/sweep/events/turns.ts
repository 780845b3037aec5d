// Decides how many turns a scenario takes.

import { scenarioNamed, suits } from '../../../nemeses/scenario/catalog.ts';
import { hasTarget } from '../../../nemeses/scenario/targets.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { hasLeaderIn, isLeaderless, mainGroup, otherGroupOf } from './cluster-groups.ts';

/** In `core`, a scenario runs on this many clusters, because an event must recur to be learned. */
const TURNS = 2;

/** How often a scenario must pass: with each of its workloads, and with each of its targets. */
export function turnsOf(state: SweepState, name: string): number {
  return Math.max(turnsOfTargets(state, name), state.cluster?.workloads?.[name]?.length ?? 1);
}

/** If any voter could be the leader, each takes a turn. */
function turnsOfTargets({ cluster, sweep }: SweepState, name: string): number {
  const scenario = scenarioNamed(name);
  const group = otherGroupOf(cluster?.map, name) ?? mainGroup(cluster?.map, sweep.planned.spec);
  const turns = hasLeaderIn(cluster, name) ? 1 : votersOf(group).length;
  if (hasTarget(name)) return scenario?.isRehearsal ? turns : 1;
  if (!isScenarioLevel(sweep.selection)) return Math.max(TURNS, turns);
  return scenario && suits(scenario, 'known') && !isLeaderless(cluster) ? turns : 1;
}
