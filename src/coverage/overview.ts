// What was reached and what never was, summed up by each side of a situation: there are thousands
// of situations, and a table of them would tell nobody anything.

import { nemeses } from '../../nemeses/index.ts';
import { phases, type Size, sizes } from '../runtime/faults.ts';
import { type Chance, chanceOf, NEW_FAILURE, NEWS } from './chance.ts';
import type { Coverage } from './coverage.ts';
import { type Situation, situationOf, situationText } from './sightings.ts';

/** Of how many runs the chance is told that they show something new. */
export const RUNS_AHEAD = 1_000;

/** What a situation is made of besides its kind of fault. */
export const sides = ['size', 'phase', 'role', 'workload'] as const;
type Side = (typeof sides)[number];

/** Faults of one kind. */
export interface KindOverview {
  readonly kind: string;
  readonly planned: number;
  readonly struck: number;
  /** Left evidence that they took effect. */
  readonly shown: number;
  /** Met operations, by how many nodes they struck. */
  readonly sizes: Readonly<Record<Size, number>>;
  /** By side and what it can be: how often a fault met operations there. */
  readonly met: Readonly<Record<Side, Readonly<Record<string, number>>>>;
}

/** By name: in how many runs it came about. */
type Runs = Readonly<Record<string, number>>;

export interface Overview {
  readonly runs: number;
  /** Situations: those in which a fault met operations, in which it met none, and all. */
  readonly situations: { readonly met: number; readonly idle: number; readonly all: number };
  readonly kinds: readonly KindOverview[];
  readonly moments: Runs;
  /** At how many times a fault struck there that had lain in wait. */
  readonly ambushes: Runs;
  readonly invariants: Runs;
  /** Assertions in the programs, by `type: message`. */
  readonly assertions: Runs;
  /** Ways to fail. */
  readonly failures: Runs;
  /** The chance that `RUNS_AHEAD` more runs show something new, and that one fails in a new way. */
  readonly news: Chance;
  readonly newFailure: Chance;
}

export type SystemOverview = Overview & { readonly system: string };

export function overviewsOf(systems: ReadonlyMap<string, Coverage>): readonly SystemOverview[] {
  return [...systems].map(([system, coverage]) => ({ system, ...overviewOf(coverage) }));
}

/** Every situation that there is, as far as anybody can say; some may be impossible. */
function situationsOf(coverage: Coverage): readonly Situation[] {
  const values = sideValues(coverage);
  return kindsOf(coverage).flatMap((kind) =>
    values.size.flatMap((size) =>
      values.phase.flatMap((phase) =>
        values.workload.flatMap((workload) =>
          values.role.map((role) => ({ kind, size, phase, workload, role }) as Situation),
        ),
      ),
    ),
  );
}

export function overviewOf(coverage: Coverage): Overview {
  const met = coverage.of('met');
  const idle = [...coverage.of('idle').keys()].filter((situation) => !met.has(situation));
  const all = new Set([...situationsOf(coverage).map(situationText), ...met.keys(), ...idle]);
  const runsOf = (counted: Parameters<Coverage['of']>[0]): Runs =>
    Object.fromEntries([...coverage.of(counted)].map(([name, { runs }]) => [name, runs]));
  return {
    runs: coverage.runs,
    situations: { met: met.size, idle: idle.length, all: all.size },
    kinds: kindsOf(coverage).map((kind) => kindOverview(kind, coverage)),
    moments: runsOf('moment'),
    ambushes: runsOf('ambush'),
    invariants: runsOf('invariant'),
    assertions: runsOf('assertion'),
    failures: runsOf('failure'),
    news: chanceOf(NEWS, coverage, RUNS_AHEAD),
    newFailure: chanceOf(NEW_FAILURE, coverage, RUNS_AHEAD),
  };
}

/** Those that come with Ordeal and are for every cluster, and what else was seen. */
function kindsOf(coverage: Coverage): readonly string[] {
  const known = nemeses.flatMap(({ kind, name, needsZones, needsServers, onRequestOnly }) =>
    needsZones || needsServers || onRequestOnly ? [] : [kind ?? name],
  );
  return [...new Set([...known, ...coverage.of('planned').keys()])];
}

function sideValues(coverage: Coverage): Readonly<Record<Side, readonly string[]>> {
  const role = [...coverage.of('role').keys()];
  return { size: sizes, phase: phases, role, workload: [...coverage.of('workload').keys()] };
}

function kindOverview(kind: string, coverage: Coverage): KindOverview {
  const times = (counted: 'planned' | 'struck' | 'shown'): number =>
    coverage.of(counted).get(kind)?.times ?? 0;
  const values = sideValues(coverage);
  const struckBy = sizes.map((size) => [
    size,
    coverage.of('size').get(`${kind} ${size}`)?.times ?? 0,
  ]);
  const met = Object.fromEntries(
    sides.map((side) => [side, Object.fromEntries(values[side].map((value) => [value, 0]))]),
  ) as Record<Side, Record<string, number>>;
  for (const [text, sighting] of coverage.of('met')) {
    const situation = situationOf(text);
    if (situation.kind !== kind) continue;
    for (const side of sides) {
      const value = situation[side];
      met[side][value] = (met[side][value] ?? 0) + sighting.times;
    }
  }
  return {
    kind,
    planned: times('planned'),
    struck: times('struck'),
    shown: times('shown'),
    sizes: Object.fromEntries(struckBy) as KindOverview['sizes'],
    met,
  };
}
