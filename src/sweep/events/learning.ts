// Adds the events and races that a sweep has learned, and notes what its scenarios did not reach.

import { type Sighting, splitEvent } from '../../faults/vocabulary/scenario.ts';
import { sweepGap } from '../../verdict/assess/gaps.ts';
import { includesCore } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { gatesMoments, learnMoments } from './gate-moments.ts';
import { learnEvents } from './learn-events.ts';
import { namesOnlyScenarios } from './scenario-points.ts';

const NO_LOG =
  'the nodes logged nothing during the scenarios; a more verbose log on stdout or stderr gives more events';

export function learnFromScenarios(state: SweepState): void {
  const { cluster, ledger, sweep, races } = state;
  if (cluster && races?.learn(cluster.hasLeader)) state.announceLevels();
  if (cluster?.sightings === undefined || cluster.isLearned || sweep.events === undefined) return;
  const isGate = gatesMoments(sweep);
  if (!(isGate || includesCore(sweep.selection)) || namesOnlyScenarios(sweep.selection.only))
    return;
  const scenarios = ledger.trials.filter(({ effect }) => effect === 'scenario');
  // A broken cluster can keep a run waiting for minutes, and the verdict is already known.
  const isAwaited = (key: string): boolean =>
    state.violations.all.length === 0 || !ledger.claimed.has(key);
  if (scenarios.some(({ key, status }) => status === 'pending' && isAwaited(key))) return;
  const { sightings, hasLeader, storesNothing } = cluster;
  const faults = sweep.events.faults.filter((name) => !(storesNothing && name === 'power'));
  const settings = { faults, hasLeader };
  const points = isGate ? learnMoments(sweep, cluster, settings) : learnEvents(sightings, settings);
  ledger.add({ points, tried: {} });
  // A resumed sweep tries these scenarios again, and then has to learn their events.
  const mayGrow = scenarios.some(({ status }) =>
    ['inconclusive', 'skipped', 'not-reached'].includes(status),
  );
  state.cluster = { ...cluster, isLearned: true, sightings: mayGrow ? sightings : undefined };
  if (isGate) noteMomentsWithoutFault(Object.values(sightings).flat(2), state);
  else if (scenarios.every(({ status }) => ['passed', 'skipped', 'not-reached'].includes(status))) {
    const seen = Object.values(sightings).flat(2);
    noteUnseenEvents(seen, state);
    noteUnseenMoments(seen, state);
  }
  state.announceLevels();
}

/** Every runtime sees the log, so such a moment in a config is misspelt, or needs other settings. */
function noteUnseenMoments(seen: readonly Sighting[], { sweep, warnings, gaps }: SweepState): void {
  const { system, request } = sweep.chosen;
  const isWhole = request.nemesis === undefined && sweep.selection.only === undefined;
  for (const { name, event } of system.moments ?? []) {
    // The gate that this sweep continues may not have reached it.
    warnings.remove({ code: 'moment-untested', subject: name });
    if (seen.some((each) => each.event === `moment ${name}`)) continue;
    const text = `no scenario showed the moment ${name} (${event}), so it had no fault`;
    if (isWhole && system.source !== undefined && splitEvent(event)[0] === 'logs')
      gaps.add(
        sweepGap(`${text}; correct its text, make the system reach it sooner, or remove it`),
      );
    else warnings.note({ code: 'moment-untested', text, subject: name });
  }
}

/** Only a limit, because a short gate need not reach each moment of a correct config. */
function noteMomentsWithoutFault(seen: readonly Sighting[], state: SweepState): void {
  const { sweep, ledger, warnings } = state;
  for (const { name, event } of sweep.chosen.system.moments ?? []) {
    const own = `moment ${name}`;
    if (ledger.points.some(({ point }) => point.kind === 'events' && point.event === own)) {
      warnings.remove({ code: 'moment-untested', subject: name });
      continue;
    }
    const text = seen.some((each) => each.event === own)
      ? `the moment ${name} had no fault, because the sweep has neither the nemesis power nor kill`
      : `no scenario showed the moment ${name} (${event}), so it had no fault`;
    warnings.add({ code: 'moment-untested', text, subject: name });
  }
}

function noteUnseenEvents(seen: readonly Sighting[], { warnings }: SweepState): void {
  if (!seen.some(({ event }) => splitEvent(event)[0] === 'logs'))
    warnings.note({ code: 'events-unseen', text: NO_LOG, subject: 'log lines' });
}
