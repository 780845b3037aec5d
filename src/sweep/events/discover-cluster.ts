// The first runs of a sweep of events: one without faults, and one that measures a failover.

import { hasTarget } from '../../../nemeses/scenario/targets.ts';
import { formatElapsed } from '../../base/duration.ts';
import { obstaclesOfFirstScenario } from '../../verdict/assess/discovery.ts';
import { withoutMissingFailover } from '../../verdict/assess/failover.ts';
import { sweepGap } from '../../verdict/assess/gaps.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import { keepGaps } from '../../verdict/assess/replacement.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import { hasLeaderIn } from './cluster-groups.ts';
import { adoptOtherParts, adoptTopology } from './cluster-topology.ts';
import { type EventTask, runScenarios } from './event-runs.ts';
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
  const rehearsal = await rehearse(state, task, events);
  if (rehearsal === null) return;
  const { scenarios: [record] = [], durationsMs } = rehearsal.results;
  state.obstacles = obstaclesOfFirstScenario(rehearsal);
  if (record === undefined) return;
  state.decisions.apply(keepGaps(rehearsal, EVENT_POLICY), rehearsal);
  if (state.obstacles.length > 0) return;
  const { hasLeader, failoverMs, settleMs } = record;
  state.cluster = {
    hasLeader,
    failoverMs,
    settleMs,
    startMs: Math.ceil(durationsMs.start ?? 0),
    turns: {},
    sightings: isScenarioLevel(state.sweep.selection) ? undefined : {},
  };
  const applicable = adoptTopology(state, rehearsal.results, scenarios);
  if (failoverMs !== undefined)
    state.notes.add(`the scenarios are scaled to a failover of ${formatElapsed(failoverMs)}`);
  else if (hasLeader && first.isRehearsal)
    state.warnings.add({ code: 'no-failover', text: NO_FAILOVER });
  state.announceMap();
  // The other groups and the gateways come early, so that a slow cluster reaches them in time.
  addScenarios(state, applicable.toSpliced(1, 0, ...adoptOtherParts(state, events)));
  if (rehearsal.results.verdict === 'unknown') return;
  const point = scenarioPoint(first.name, hasLeader);
  state.rehearsal = { ...rehearsal, faults: [{ point, effect: 'scenario' }] };
}

/** A sweep that continues with `core` has more scenarios for the other groups. */
export function resumeCluster(state: SweepState, events: PlannedEvents): void {
  state.announceMap();
  addScenarios(state, adoptOtherParts(state, events));
}

/** Repeats the first scenario if it lacks a promised failover. */
async function rehearse(
  state: SweepState,
  task: EventTask,
  events: PlannedEvents,
): Promise<FinishedRun | null> {
  const first = await runFirstScenario(state, task, events);
  const run = first && state.noteMissingFailover(first);
  if (run === null || run.name !== state.missedFailoverIn) return run;
  state.decisions.apply(keepGaps(withoutMissingFailover(run), EVENT_POLICY), run);
  const second = await runScenarios(state, 'confirm', [task]);
  return second && state.noteMissingFailover(second);
}

function addScenarios({ sweep, cluster, ledger }: SweepState, names: readonly string[]): void {
  const points = names.map((name) => ({
    point: scenarioPoint(name, hasLeaderIn(cluster, name)),
    effects: ['scenario' as const],
    // Any scenario of the main group may be the only one that shows a selected event.
    isPrerequisite: !hasTarget(name) && !namesOnlyScenarios(sweep.selection.only),
  }));
  ledger.add({ points, tried: {} });
}
