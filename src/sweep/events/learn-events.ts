// Turns the events that the scenarios showed into points, ordered by rarity, and chooses those of `core`.

import { effectsByKind, type PointEffect, triggerOf } from '../../faults/vocabulary/point.ts';
import {
  type EventSource,
  type Sighting,
  type StepFault,
  splitEvent,
} from '../../faults/vocabulary/scenario.ts';
import type { SeenPoint } from '../../results/explored.ts';
import { pointId } from '../../run/points/selection.ts';
import { needsOwnCluster } from './scenario-points.ts';

interface RunSighting extends Sighting {
  /** Identifies the cluster. Absent in the sweeps of earlier versions. */
  readonly run?: string;
}

/** By scenario, the events of each of its turns. */
export type ScenarioSightings = Readonly<Record<string, readonly (readonly RunSighting[])[]>>;

export interface LearningSettings {
  readonly faults: readonly StepFault[];
  readonly hasLeader: boolean;
}

interface Candidate extends Sighting {
  readonly source: EventSource;
  readonly scenario: string;
  readonly turn: number;
  /** In all scenarios: with this role, and with any. */
  readonly occurrences: number;
  readonly total: number;
  readonly fallback?: string | undefined;
  /** How many turns of its scenario did not show it. A second turn that was left out counts too. */
  readonly absences: number;
  /** It occurred with this role in only one turn of one scenario, perhaps by chance. */
  readonly isDoubtful?: boolean;
}

/**
 * How many events of each source belong to `core`. Each costs a scenario for every fault, so only
 * the rarest few do. The user declared the moments, so all of those count.
 */
const CORE_EVENTS: Readonly<Record<EventSource, number>> = {
  moment: Number.POSITIVE_INFINITY,
  becomes: 3,
  logs: 7,
  file: 6,
};
/** Of those, from one scenario. All events of a joining node's first start are rare. */
const CORE_EVENTS_PER_SCENARIO = { shared: 4, own: 1 };
/** A penalty that exceeds any scenario's duration, so that a shared cluster is always preferred. */
const OWN_CLUSTER_MS = 3_600_000;
/** Bounds the sweep of a system with a verbose log. The rarest events are kept. */
const POINTS_MAX = 200;
/** An event of fewer scenarios may be chance, and one of a single cluster may contain a random value. */
const COMMON = { scenarios: 4, clusters: 2 };
/**
 * A log line or file operation that occurs more often in a scenario is routine work, which faults
 * at random times already overlap.
 */
const RARE_COUNT_MAX = 50;
/** A fault cannot be aimed between two log lines that are closer than this. */
const BURST_MS = 20;
/** Such a line only reports the scenario's own fault. */
const ECHO =
  /connect|dial|time.?out|timed out|unreachable|stream|socket|health|took too long|failed to/i;

export function learnEvents(
  sightings: ScenarioSightings,
  settings: LearningSettings,
): readonly SeenPoint[] {
  const ranked = candidatesOf(sightings).toSorted(
    (a, b) =>
      Number(isEcho(a)) - Number(isEcho(b)) ||
      a.total - b.total ||
      a.occurrences - b.occurrences ||
      Number(keyOf(a) > keyOf(b)) - 0.5,
  );
  const core = coreOf(ranked.filter(({ isDoubtful }) => !isDoubtful));
  return ranked
    .filter((each, rank) => rank < POINTS_MAX || core.has(each))
    .map((each) => pointOf(each, core.has(each), settings))
    .filter(({ effects }) => effects.length > 0);
}

function keyOf({ role, event }: Sighting): string {
  return `${role} ${event}`;
}

/** A scenario that needs its own cluster is used only for the events that no other one shows. */
function costOf(candidate: Pick<Candidate, 'scenario' | 'afterMs'>): number {
  return candidate.afterMs + (needsOwnCluster(candidate) ? OWN_CLUSTER_MS : 0);
}

function isEcho({ event }: Sighting): boolean {
  return splitEvent(event)[0] === 'logs' && ECHO.test(event);
}

/** Never a moment, because a sweep must reach those, and so needs their most reliable scenario. */
function commonEvents(sightings: ScenarioSightings): ReadonlySet<string> {
  const places = new Map<string, { scenarios: Set<string>; runs: Set<string | undefined> }>();
  const common = new Set<string>();
  for (const [scenario, turns] of Object.entries(sightings)) {
    for (const { event, run } of turns.flat()) {
      const { scenarios, runs } = places.get(event) ?? { scenarios: new Set(), runs: new Set() };
      places.set(event, { scenarios: scenarios.add(scenario), runs: runs.add(run) });
      const isCommon = scenarios.size >= COMMON.scenarios && runs.size >= COMMON.clusters;
      if (isCommon && splitEvent(event)[0] !== 'moment') common.add(event);
    }
  }
  return common;
}

/** The scenarios whose events can be learned only from two turns. */
export function scenariosWithRareEvents(sightings: ScenarioSightings): readonly string[] {
  const common = commonEvents(sightings);
  const isRare = (each: Sighting): boolean => !common.has(each.event) && !isEcho(each);
  return Object.keys(sightings).filter((name) => sightings[name]?.flat().some(isRare));
}

/** An event counts if one scenario showed it on two clusters, or if it is common and that ran once. */
function candidatesOf(sightings: ScenarioSightings): readonly Candidate[] {
  const counts = new Map<string, number>();
  for (const each of Object.values(sightings).flat(2))
    for (const key of [keyOf(each), each.event])
      counts.set(key, (counts.get(key) ?? 0) + each.count);
  const common = commonEvents(sightings);
  const ways = new Map<string, readonly Candidate[]>();
  for (const [scenario, turns] of Object.entries(sightings)) {
    const earlier = new Map<string, Sighting>();
    for (const [turn, events] of turns.entries()) {
      for (const sighting of events) {
        const key = keyOf(sighting);
        const [source] = splitEvent(sighting.event);
        const twin = earlier.get(key);
        earlier.set(key, sighting);
        const isSingle = turns.length === 1 && common.has(sighting.event);
        if (
          source !== 'moment' &&
          ((twin === undefined && !isSingle) || sighting.count > RARE_COUNT_MAX)
        )
          continue;
        const absences =
          source === 'moment'
            ? turns.filter((each) => !each.map(keyOf).includes(key)).length
            : Number(isSingle);
        const way = {
          ...{ ...sighting, source, scenario, turn, absences },
          hasLeader: sighting.hasLeader && (twin?.hasLeader ?? isSingle),
          isDoubtful: isSingle && counts.get(key) === sighting.count,
          occurrences: counts.get(key) ?? 0,
          total: counts.get(sighting.event) ?? 0,
        };
        ways.set(key, [way, ...(ways.get(key) ?? [])]);
      }
    }
  }
  return [...ways.values()].map(bestOf);
}

/** A short scenario may have shown the event only thanks to those before it, so the longest is its fallback. */
function bestOf(ways: readonly Candidate[]): Candidate {
  const sorted = ways.toSorted((a, b) => a.absences - b.absences || costOf(a) - costOf(b));
  const best = sorted[0] as Candidate;
  const fallback = sorted.findLast(
    (each) => each.turn === best.turn && each.absences === best.absences && !needsOwnCluster(each),
  );
  return { ...best, fallback: fallback?.scenario };
}

/** Each event is taken with one role, before any is taken with a second one. */
function coreOf(ranked: readonly Candidate[]): ReadonlySet<Candidate> {
  const isUsual = (each: Candidate): boolean =>
    usualOf(ranked.filter(({ event }) => event === each.event)) === each;
  const again = ranked.filter((each) => !isUsual(each) && each.source !== 'moment');
  const core: Candidate[] = [];
  for (const each of [...ranked.filter(isUsual), ...again]) {
    const like = core.filter(({ source }) => source === each.source);
    if (like.length >= CORE_EVENTS[each.source] || isEcho(each)) continue;
    const share = CORE_EVENTS_PER_SCENARIO[needsOwnCluster(each) ? 'own' : 'shared'];
    const taken = like.filter(({ scenario }) => scenario === each.scenario).length;
    if (each.source !== 'moment' && taken >= share) continue;
    if (!like.some((other) => areAlike(each, other))) core.push(each);
  }
  return new Set(core);
}

/** The role that shows an event most reliably. Only a node that catches up receives files from a peer. */
function usualOf(roles: readonly Candidate[]): Candidate | undefined {
  return (
    roles.find(({ source, role }) => source === 'file' && role === 'lagging-follower') ??
    roles.at(-1)
  );
}

function areAlike(one: Candidate, other: Candidate): boolean {
  // Removing one directory takes many operations, which must not displace all others.
  if (one.source === 'file')
    return [one, other].every(({ event }) => /^file (remove|rmdir|mkdir) /.test(event));
  if (one.source !== 'logs') return false;
  const isSameRun = one.scenario === other.scenario && one.turn === other.turn;
  return isSameRun && one.role === other.role && Math.abs(one.afterMs - other.afterMs) < BURST_MS;
}

function pointOf(
  candidate: Candidate,
  isCore: boolean,
  { faults, hasLeader }: LearningSettings,
): SeenPoint {
  const { event, role, scenario, turn, occurrences, source, fallback = scenario } = candidate;
  const id = pointId('events', role, event);
  const effects = effectsByKind.events.filter((effect) => {
    const trigger = triggerOf(effect);
    return (
      trigger && faults.includes(trigger.inject) && (trigger.on === 'there' || candidate.hasLeader)
    );
  });
  const first = (...choices: readonly PointEffect[]): readonly PointEffect[] =>
    choices.filter((effect) => effects.includes(effect)).slice(0, 1);
  const chosen = [
    ...first('power-node', 'kill-node'),
    ...(source === 'file' ? first('kill-node') : first('isolate-node', 'pause-node')),
    ...(source === 'file' ? [] : first('kill-leader', 'isolate-leader')),
  ];
  return {
    point: {
      ...{ kind: 'events', id, phase: 'event', scenario, event, role, occurrences, turn },
      ...(fallback !== scenario && { fallback }),
      ...(!hasLeader && { hasNoRoles: true }),
    },
    effects,
    // Each shard may have learned a moment with another role.
    ...(isCore && source === 'moment' && { isUnsharded: true }),
    classes: Object.fromEntries((isCore ? chosen : []).map((effect) => [effect, id])),
  };
}
