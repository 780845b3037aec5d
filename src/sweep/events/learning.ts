// Adds the events to a sweep once its scenarios are done, and notes what the scenarios did not reach.

import { sentenceList } from '../../base/text.ts';
import { type Sighting, splitEvent, suggestsSnapshot } from '../../faults/vocabulary/scenario.ts';
import type { SweepState } from '../state.ts';
import { learnEvents } from './learn-events.ts';

const NO_SNAPSHOT =
  'no node was seen to install a snapshot; if the system has snapshots, configure one every 20 to 50 writes, and a short log';

export function learnFromScenarios(state: SweepState): void {
  const { cluster, ledger, sweep } = state;
  if (cluster?.sightings === undefined || cluster.isLearned || sweep.events === undefined) return;
  const scenarios = ledger.trials.filter(({ effect }) => effect === 'scenario');
  // A broken cluster can keep a run waiting for minutes, and the verdict is already known.
  const isAwaited = (key: string): boolean =>
    state.violations.all.length === 0 || !ledger.claimed.has(key);
  if (scenarios.some(({ key, status }) => status === 'pending' && isAwaited(key))) return;
  const { sightings, hasLeader, storesNothing } = cluster;
  const faults = sweep.events.faults.filter((name) => !(storesNothing && name === 'power'));
  ledger.add({ points: learnEvents(sightings, { faults, hasLeader }), tried: {} });
  // A resumed sweep tries these scenarios again, and then has to learn their events.
  const mayGrow = scenarios.some(
    ({ status, isEligible }) => isEligible && ['inconclusive', 'skipped'].includes(status),
  );
  state.cluster = { ...cluster, isLearned: true, sightings: mayGrow ? sightings : undefined };
  if (
    scenarios.every(
      ({ status, isEligible }) => isEligible && ['passed', 'skipped'].includes(status),
    )
  )
    for (const note of gapsIn(Object.values(sightings).flat(2), state)) state.notes.add(note);
  state.announceLevels();
}

function gapsIn(seen: readonly Sighting[], { sweep, cluster }: SweepState): readonly string[] {
  const unseen = (sweep.chosen.system.moments ?? [])
    .map(({ name }) => name)
    .filter((name) => seen.every(({ event }) => event !== `moment ${name}`));
  // Nodes also take snapshots of their own, so only an event that healthy followers lack is a sign.
  const usual = new Set(seen.flatMap(({ event, role }) => (role === 'follower' ? event : [])));
  const hasInstalled = seen.some(({ event }) => suggestsSnapshot(event) && !usual.has(event));
  return [
    ...(unseen.length > 0
      ? [`no scenario showed these declared moments, so they had no fault: ${sentenceList(unseen)}`]
      : []),
    ...(seen.some(({ event }) => splitEvent(event)[0] === 'logs')
      ? []
      : [
          'the nodes logged nothing during the scenarios; a more verbose log on stdout or stderr gives more events',
        ]),
    ...(hasInstalled || !cluster?.hasLeader ? [] : [NO_SNAPSHOT]),
  ];
}
