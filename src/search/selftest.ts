// Proves that the harness would catch what it is there to catch: every planted bug must be found
// within the seeds that its registry entry promises, and the correct system must not be blamed over
// the same seeds. Besides the faults of its entry each bug meets other profiles of faults, so that
// one sees which faults find what.

import pLimit from 'p-limit';
import { medianOf } from '../base/median.ts';
import { borne } from '../faults/assumptions.ts';
import type { Registry } from '../registry/registry.ts';
import { isInside } from '../run/findings/signature.ts';
import { withStatedSettings } from '../run/judging/guarantee.ts';
import type { RunSpec } from '../run/types.ts';
import type { PlantedBug, System } from '../system/system.ts';
import type { SeedResult } from './seed-job.ts';
import { SeedPool } from './seed-pool.ts';
import type { Roughness } from './swarm.ts';

/** A set of nemeses by name. The profile `entry` is that of each bug's own entry. */
export interface NemesisProfile {
  readonly name: string;
  readonly nemesis: readonly string[];
}

const ENTRY_PROFILE = 'entry';

/** What happened to one bug, or to the correct system, under one set of faults. */
export interface SelftestRow {
  /** Null for the correct system. */
  readonly bug: string | null;
  readonly profile: string;
  readonly workload: string;
  readonly nemesis: readonly string[];
  readonly seeds: number;
  /** Seeds in which a checker objected to what clients saw; of the correct system: false alarms. */
  readonly found: number;
  /** Seeds in which an invariant was broken inside, whatever clients saw. */
  readonly foundInside: number;
  /** Seeds that showed nothing. */
  readonly unknown: number;
  /** How many seeds it took, counted from 1; null where it was never found. */
  readonly firstSeed: number | null;
  /**
   * Median of the simulated seconds until the violation was complete; null where it was never
   * found.
   */
  readonly medianSeconds: number | null;
  /** What the registry promises; null where nothing is promised. */
  readonly seedsMax: number | null;
  /** The bug was not found within its promise, or the correct system was blamed. */
  readonly broken: boolean;
  /** The first seeds of interest: those that found the bug, or that blamed the correct system. */
  readonly examples: readonly number[];
}

export interface SelftestOptions {
  readonly registry: Registry;
  readonly system: System;
  /** Everything of a run but what a bug's entry decides. */
  readonly base: RunSpec;
  readonly bugs: readonly PlantedBug[];
  /** Besides those of the entries. */
  readonly profiles: readonly NemesisProfile[];
  /**
   * Seeds per row; with the faults of its entry a bug gets as many as that promises, if it is more.
   */
  readonly seedsMin: number;
  /** A bug gets seeds only until it is found, and the correct system `seedsMin`: no rates. */
  readonly quick: boolean;
  readonly roughness: Roughness;
  readonly jobs: number;
  readonly signal: AbortSignal;
  onRow?(row: SelftestRow): void;
  /** After each seed. */
  onSeed?(progress: SelftestProgress): void;
}

export interface SelftestProgress {
  /** Seeds that are done, and all there are. */
  readonly done: number;
  readonly total: number;
  /** Of the time that all of them take, from 0 to 1. */
  readonly share: number;
}

type Progress = (cell: Cell, seeds: number) => void;

/** One row to be measured. */
interface Cell {
  readonly bug: PlantedBug;
  /** Whether the bug is switched on. */
  readonly planted: boolean;
  readonly profile: NemesisProfile;
  readonly seeds: number;
}

/**
 * Runs the whole table: each bug under its profiles, then the correct system under the same. The
 * rows do not depend on `jobs`. After an abort, those that are whole are returned.
 */
export async function selftest(options: SelftestOptions): Promise<readonly SelftestRow[]> {
  const { jobs, registry, signal } = options;
  const planted = options.bugs.flatMap((bug) => cellsOf(bug, options));
  const cells = [...planted, ...correctCells(planted, options)];
  const progress = progressOver(cells, options);
  // For all rows: a new thread takes longer to compile a system than to simulate ten seeds of it.
  const pool = new SeedPool(jobs, registry);
  const stop = (): void => void pool.close();
  signal.addEventListener('abort', stop, { once: true });
  try {
    const rows = await pLimit(jobs).map(cells, async (cell) => {
      const results = await run(cell, pool, options, progress);
      if (results === null) return [];
      const row = rowOf(cell, results);
      options.onRow?.(row);
      return [row];
    });
    return rows.flat();
  } finally {
    signal.removeEventListener('abort', stop);
    await pool.close();
  }
}

/** To be told of seeds that are done with. A seed takes about as long as what it simulates. */
function progressOver(cells: readonly Cell[], { system, base, onSeed }: SelftestOptions): Progress {
  const costOf = (cell: Cell): number => specOf(base, system, cell).timeLimitMs;
  const total = cells.reduce((sum, { seeds }) => sum + seeds, 0);
  const wholeCost = cells.reduce((sum, cell) => sum + cell.seeds * costOf(cell), 0);
  let [done, cost] = [0, 0];
  return (cell, seeds) => {
    done += seeds;
    cost += seeds * costOf(cell);
    onSeed?.({ done, total, share: cost / wholeCost });
  };
}

/** The run that is to find a bug. */
export function specOfBug(base: RunSpec, bug: PlantedBug): RunSpec {
  const { name, workload, nemesis, consistency, maxStaleness, settings } = bug;
  const judged = {
    ...(consistency === undefined ? {} : { consistency }),
    ...(maxStaleness === undefined ? {} : { maxStaleness }),
  };
  const spec = { ...base, ...settings, workload, nemesis, bugs: [name] };
  return Object.keys(judged).length === 0 ? spec : { ...spec, settings: judged };
}

/**
 * The same of the correct system, which must also go on: a planted bug is to be found by the
 * promise that it breaks.
 */
export function specWithoutBug(base: RunSpec, bug: PlantedBug): RunSpec {
  return { ...specOfBug(base, bug), bugs: [], liveness: 'core' };
}

/** A bug under its entry's faults, and under every other profile. */
function cellsOf(bug: PlantedBug, { profiles, seedsMin }: SelftestOptions): readonly Cell[] {
  const entry = { name: ENTRY_PROFILE, nemesis: bug.nemesis };
  const others = profiles.filter(({ nemesis }) => namesOf(nemesis) !== namesOf(bug.nemesis));
  const common = { bug, planted: true };
  return [
    { ...common, profile: entry, seeds: Math.max(seedsMin, bug.seedsMax) },
    ...others.map((profile) => ({ ...common, profile, seeds: seedsMin })),
  ];
}

/**
 * The correct system wherever a bug was: once for each workload and set of faults; with the faults
 * of an entry, once for each setting too.
 */
function correctCells(
  planted: readonly Cell[],
  { quick, seedsMin }: SelftestOptions,
): readonly Cell[] {
  const cells = new Map<string, Cell>();
  for (const cell of planted) {
    const { bug, profile } = cell;
    const settings = profile.name === ENTRY_PROFILE ? bug.settings : null;
    const key = JSON.stringify([bug.workload, namesOf(profile.nemesis), settings]);
    const seeds = quick ? seedsMin : Math.max(cell.seeds, cells.get(key)?.seeds ?? 0);
    cells.set(key, { ...(cells.get(key) ?? cell), planted: false, seeds });
  }
  return [...cells.values()];
}

function namesOf(nemesis: readonly string[]): string {
  return [...nemesis].sort().join(',');
}

/** Only the faults of a bug's own entry may be outside of what the system promises to bear. */
function specOf(base: RunSpec, system: System, { bug, planted, profile }: Cell): RunSpec {
  const spec = planted ? specOfBug(base, bug) : specWithoutBug(base, bug);
  const isOwn = planted && profile.name === ENTRY_PROFILE;
  const nemesis = isOwn ? profile.nemesis : borne(profile.nemesis, system, spec.options);
  return withStatedSettings({ ...spec, nemesis }, system);
}

/** In the order of the seeds; null where the self-test has ended before them. */
async function run(
  cell: Cell,
  pool: SeedPool,
  { system, base, roughness, quick, signal }: SelftestOptions,
  progress: Progress,
): Promise<readonly SeedResult[] | null> {
  const spec = specOf(base, system, cell);
  const untilFound = quick && cell.planted;
  const results: SeedResult[] = [];
  while (results.length < cell.seeds) {
    if (signal.aborted) return null;
    const length = untilFound ? 1 : Math.min(pool.size, cell.seeds - results.length);
    const seeds = Array.from({ length }, (_, place) => spec.seed + results.length + place);
    const next = await Promise.all(
      seeds.map((seed) => pool.run({ spec: { ...spec, seed }, roughness })),
    );
    if (!next.every((result) => result !== null)) return null;
    results.push(...next);
    progress(cell, length);
    if (untilFound && next.some(isSeen)) break;
  }
  progress(cell, cell.seeds - results.length);
  return results;
}

/** By clients, that is, and not only by a look inside. */
function isSeen({ verdict, signature }: SeedResult): boolean {
  return verdict === 'invalid' && !isInside(signature);
}

function rowOf({ bug, planted, profile }: Cell, results: readonly SeedResult[]): SelftestRow {
  const found = results.filter(isSeen);
  const foundInside = results.filter((result) => result.brokenInsideAtSeconds !== null).length;
  const place = results.findIndex(isSeen);
  const firstSeed = place < 0 ? null : place + 1;
  const seconds = found.flatMap(({ failedAtSeconds }) => failedAtSeconds ?? []);
  const promised = planted && profile.name === ENTRY_PROFILE ? bug.seedsMax : null;
  const isMissed = promised !== null && (firstSeed === null || firstSeed > promised);
  return {
    bug: planted ? bug.name : null,
    profile: profile.name,
    workload: bug.workload,
    nemesis: profile.nemesis,
    seeds: results.length,
    found: found.length,
    foundInside,
    unknown: results.filter(({ verdict }) => verdict === 'unknown').length,
    firstSeed,
    medianSeconds: medianOf(seconds),
    seedsMax: promised,
    broken: planted ? isMissed : found.length + foundInside > 0,
    examples: found.slice(0, 3).map(({ seed }) => seed),
  };
}
