// The first runs of a sweep of events: one without faults, and one that measures a failover.

import { formatElapsed } from '../../base/duration.ts';
import { obstaclesOfFirstScenario } from '../../verdict/assess/discovery.ts';
import { sweepGap } from '../../verdict/assess/gaps.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import { keepGaps } from '../../verdict/assess/replacement.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { adoptTopology } from './cluster-topology.ts';
import { runFirstScenario } from './first-runs.ts';
import type { PlannedEvents } from './plan-events.ts';
import { namesOnlyScenarios, scenarioPoint } from './scenario-points.ts';

const NO_FAILOVER = 'no other node took over from the leader, so failover was not tested';

export async function discoverCluster(state: SweepState, events: PlannedEvents): Promise<void> {
  const { scenarios } = events;
  const first = scenarios.find(({ isRehearsal }) => isRehearsal) ?? scenarios[0];
  if (first === undefined) {
    state.obstacles = [sweepGap('no scenario applies to this system and its nemeses')];
    return;
  }
  const task = { point: scenarioPoint(first.name, true), effect: 'scenario', turn: 0 } as const;
  const rehearsal = await runFirstScenario(state, task, events);
  if (rehearsal === null) return;
  const { scenarios: [record] = [], durationsMs } = rehearsal.results;
  state.obstacles = obstaclesOfFirstScenario(rehearsal);
  if (record === undefined) return;
  state.decisions.apply(keepGaps(rehearsal, EVENT_POLICY), rehearsal);
  if (state.obstacles.length > 0) return;
  const { hasLeader, failoverMs } = record;
  state.cluster = {
    hasLeader,
    failoverMs,
    startMs: Math.ceil(durationsMs.start ?? 0),
    turns: {},
    sightings: isScenarioLevel(state.sweep.selection) ? undefined : {},
  };
  const applicable = adoptTopology(state, rehearsal.results, scenarios);
  if (failoverMs !== undefined)
    state.notes.add(`the scenarios are scaled to a failover of ${formatElapsed(failoverMs)}`);
  else if (hasLeader && first.isRehearsal)
    state.warnings.add({ code: 'no-failover', text: NO_FAILOVER });
  // Any scenario may be the only one that shows a selected event.
  const isPrerequisite = !namesOnlyScenarios(state.sweep.selection.only);
  const points = applicable.map(({ name }) => ({
    point: scenarioPoint(name, hasLeader),
    effects: ['scenario' as const],
    isPrerequisite,
  }));
  state.ledger.add({ points, tried: {} });
  if (rehearsal.results.verdict === 'unknown') return;
  const point = scenarioPoint(first.name, hasLeader);
  state.rehearsal = { ...rehearsal, faults: [{ point, effect: 'scenario' }] };
}
