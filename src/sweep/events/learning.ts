// Adds the events and races that a sweep has learned, and notes what its scenarios did not reach.

import { isChurn } from '../../../nemeses/scenario/churn/entry.ts';
import { type Sighting, splitEvent } from '../../faults/vocabulary/scenario.ts';
import { momentKey, momentOfGate, momentOfSweep } from '../../verdict/untested/moments.ts';
import { unseenEvents } from '../../verdict/untested/points.ts';
import { includesCore } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { gatesMoments, learnMoments } from './gate-moments.ts';
import { learnEvents } from './learn-events.ts';
import { furtherChurn } from './plan-churn.ts';
import { namesOnlyScenarios } from './scenario-points.ts';

export function learnFromScenarios(state: SweepState): void {
  const { cluster, ledger, sweep, races } = state;
  if (cluster && races?.learn(cluster.hasLeader)) state.announceLevels();
  if (cluster?.sightings === undefined || cluster.isLearned || sweep.events === undefined) return;
  const isGate = gatesMoments(sweep);
  if (!(isGate || includesCore(sweep.selection)) || namesOnlyScenarios(sweep.selection.only))
    return;
  const scenarios = ledger.trials.filter(
    ({ effect, level }) => effect === 'scenario' && level !== 'more-events',
  );
  // A broken cluster can keep a run waiting for minutes, and the verdict is already known.
  const isAwaited = (key: string): boolean =>
    state.violations.all.length === 0 || !ledger.claimed.has(key);
  if (scenarios.some(({ key, status }) => status === 'pending' && isAwaited(key))) return;
  const { sightings, hasLeader, storesNothing } = cluster;
  const faults = sweep.events.faults.filter((name) => !(storesNothing && name === 'power'));
  const settings = { faults, hasLeader };
  const points = isGate ? learnMoments(sweep, cluster, settings) : learnEvents(sightings, settings);
  const hasChurn =
    !isGate &&
    ledger.points.some(({ point }) => point.kind === 'events' && isChurn(point.scenario));
  ledger.add({
    points: hasChurn ? [...furtherChurn(points, sweep, cluster), ...points] : points,
    tried: {},
  });
  // A resumed sweep tries these scenarios again, and then has to learn their events.
  const mayGrow = scenarios.some(({ status }) =>
    ['inconclusive', 'skipped', 'not-reached'].includes(status),
  );
  state.cluster = { ...cluster, isLearned: true, sightings: mayGrow ? sightings : undefined };
  if (isGate) noteMomentsWithoutFault(Object.values(sightings).flat(2), state);
  else if (scenarios.every(({ status }) => ['passed', 'skipped', 'not-reached'].includes(status))) {
    const seen = Object.values(sightings).flat(2);
    const kinds = seen.map(({ event }) => splitEvent(event)[0]);
    for (const warning of unseenEvents(kinds)) state.warnings.note(warning);
    noteUnseenMoments(seen, state);
  }
  state.announceLevels();
}

function noteUnseenMoments(seen: readonly Sighting[], state: SweepState): void {
  const { sweep, ledger, warnings, gaps } = state;
  // A resumed sweep may have kept only the points of its earlier sightings.
  const shown = [
    ...seen,
    ...ledger.points.flatMap(({ point }) => (point.kind === 'events' ? point : [])),
  ];
  const { system, request } = sweep.chosen;
  for (const moment of system.moments ?? []) {
    // The gate that this sweep continues may not have reached it.
    warnings.remove(momentKey(moment.name));
    const unseen = momentOfSweep(moment, {
      wasSeen: shown.some(({ event }) => event === `moment ${moment.name}`),
      isLogLine: splitEvent(moment.event)[0] === 'logs',
      isFromConfig: system.source !== undefined,
      isFiltered: request.nemesis !== undefined || sweep.selection.only !== undefined,
    });
    if (unseen.reason) gaps.add(unseen.reason);
    if (unseen.warning) warnings.note(unseen.warning);
  }
}

function noteMomentsWithoutFault(seen: readonly Sighting[], state: SweepState): void {
  const { sweep, ledger, warnings } = state;
  for (const moment of sweep.chosen.system.moments ?? []) {
    const own = `moment ${moment.name}`;
    const warning = momentOfGate(moment, {
      wasSeen: seen.some(({ event }) => event === own),
      hasFault: ledger.points.some(({ point }) => point.kind === 'events' && point.event === own),
    });
    if (warning === null) warnings.remove(momentKey(moment.name));
    else warnings.add(warning);
  }
}
