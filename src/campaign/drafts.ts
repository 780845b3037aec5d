// From the matrices of a campaign file to drafts of its cells: the product of the lists, in the
// order of the file, seeds innermost. Names are checked here, where it is known at which line they
// stand.

import { findNemesis, nemeses } from '../../nemeses/index.ts';
import { parseDuration } from '../base/duration.ts';
import { closest } from '../base/suggest.ts';
import { formatNumber } from '../base/text.ts';
import { borne } from '../faults/assumptions.ts';
import { canServe, findSystem, offeredWorkloads, type Registry } from '../registry/registry.ts';
import type { System } from '../system/system.ts';
import type { FilePath, LocatedFile } from '../yaml/located-file.ts';
import { type FileMatrix, type FileSettings, listOf } from './file-types.ts';
import type { SettingsTable } from './settings.ts';
import type { Sweep } from './types.ts';

/** No gate waits for more. */
export const CELLS_MAX = 100_000;

/** A cell before its settings are read. */
export interface CellDraft {
  readonly system: string;
  readonly workload: string;
  /** Empty for none. */
  readonly nemesis: readonly string[];
  /**
   * The nemeses that Ordeal 0.1.0 gave this cell, if they are defaults that have changed since.
   * Matches written for that version still select the cell.
   */
  readonly formerNemesis?: readonly string[];
  /** Set if neither the matrix nor a planted bug names the nemeses. */
  readonly hasDefaultNemesis?: true;
  readonly runtime: 'sim' | 'process' | 'docker' | 'kubernetes';
  readonly seed: number;
  readonly bugs: readonly string[];
  readonly label: string | null;
  /** How long to hunt; null for one run. */
  readonly huntMs: number | null;
  readonly sweep?: Omit<Sweep, 'request'> | undefined;
  readonly settings: FileSettings;
  /** Its matrix in the file. */
  readonly path: FilePath;
}

/** In the place of workloads and nemeses that each run of a hunt draws. */
export const DRAWN = 'all';

/** Stands in the place of the nemeses of a sweep, before any to which it is restricted. */
export const SWEEP = 'sweep';

/** Ordeal 0.1.0 gave these to every system that tolerates them, whatever its own defaults. */
const FORMER_DEFAULT_NEMESES = ['partition', 'kill', 'pause'];

export interface DraftContext {
  readonly registry: Registry;
  readonly file: LocatedFile;
  readonly settings: SettingsTable;
  /** What is used where neither a matrix nor a planted bug names nemeses. */
  readonly defaultNemesis: (system: System, nodes?: number) => readonly string[];
}

/**
 * Every combination of one matrix that makes sense. Throws an `InputError` about names that do not
 * exist.
 */
export function draftCells(
  matrix: FileMatrix,
  path: FilePath,
  context: DraftContext,
): readonly CellDraft[] {
  const {
    use,
    label,
    hunt: _hunt,
    sweep: _sweep,
    points: _points,
    levels: _levels,
    ...inline
  } = matrix;
  const settings = { ...context.settings.use(use, [...path, 'use']), ...ownSettings(inline) };
  const bugs = listOf(settings.bugs);
  const sweep = sweepOf(matrix, path, context.file);
  const huntMs = huntMsOf(matrix, path, context.file);
  const drafts: CellDraft[] = [];
  const seeds = seedsOf(matrix, path, context.file);
  const { systems } = context.registry;
  const loads = workloadsOf(matrix, path, context);
  for (const [place, name] of listOf(matrix.systems).entries()) {
    const system = findSystem(name, context.registry);
    if (system === undefined) {
      const known = [...systems.keys()];
      throw unknown(context.file, [...path, 'systems', place], 'system', name, known);
    }
    checkBugs(bugs, system, path, context.file);
    const nemesisSets = nemesisSetsOf(matrix, system, bugs, path, context);
    const served = servedBy(system, bugs, loads, path, context, huntMs !== null);
    const added =
      served.length * nemesisSets.length * listOf(matrix.runtimes).length * seeds.length;
    if (drafts.length + added > CELLS_MAX) {
      const message = `a matrix has more than ${formatNumber(CELLS_MAX)} cells`;
      throw context.file.problem(path, message, 'use fewer seeds, or split the campaign');
    }
    for (const workload of served) {
      for (const nemesisSet of nemesisSets) {
        for (const runtime of listOf(matrix.runtimes)) {
          for (const seed of seeds) {
            const shared = { system: name, workload, runtime, seed, bugs, settings, path };
            drafts.push({ ...shared, ...nemesisSet, label: label ?? null, huntMs, sweep });
          }
        }
      }
    }
  }
  return drafts;
}

/** The fields of a matrix that are settings of its runs. */
function ownSettings(
  matrix: Omit<FileMatrix, 'use' | 'label' | 'hunt' | 'sweep' | 'points' | 'levels'>,
): FileSettings {
  const {
    systems: _systems,
    workloads: _workloads,
    nemeses: _nemeses,
    runtimes,
    seeds,
    ...rest
  } = matrix;
  return rest;
}

/** Seeds of a field that holds one, a list, or a range `1..20`; null where the range is none. */
export function readSeeds(
  seeds: FileMatrix['seeds'],
): { readonly first: number; readonly last: number } | readonly number[] | null {
  if (typeof seeds !== 'string') return listOf(seeds);
  const [first, last] = seeds.split('..').map(Number) as [number, number];
  return first <= last && Number.isSafeInteger(last) ? { first, last } : null;
}

/** Null where the cells of a matrix are single runs. */
function huntMsOf({ hunt, runtimes }: FileMatrix, path: FilePath, file: LocatedFile) {
  if (hunt === undefined) return null;
  const other = listOf(runtimes).findIndex((runtime) => runtime !== 'sim');
  if (other >= 0) {
    const at = typeof runtimes === 'object' ? [...path, 'runtimes', other] : [...path, 'runtimes'];
    throw file.problem(
      at,
      'a hunt requires the sim runtime',
      'move the hunt to a matrix with runtimes: sim',
    );
  }
  return positiveMs(hunt, [...path, 'hunt'], file);
}

function sweepOf(matrix: FileMatrix, path: FilePath, file: LocatedFile): CellDraft['sweep'] {
  const { sweep, points, levels } = matrix;
  if (sweep === undefined) {
    if ((points ?? levels) === undefined) return undefined;
    const field = points === undefined ? 'levels' : 'points';
    throw file.problem([...path, field], `${field} requires sweep`, 'example: sweep: 10m');
  }
  if (matrix.hunt !== undefined) {
    const hint = 'move the sweep to a separate matrix in include';
    throw file.problem([...path, 'hunt'], 'hunt cannot be combined with sweep', hint);
  }
  const timeMs = positiveMs(sweep, [...path, 'sweep'], file);
  return {
    timeMs,
    ...(points && { points: listOf(points) }),
    ...(levels && { levels: listOf(levels) }),
  };
}

function positiveMs(text: string, path: FilePath, file: LocatedFile): number {
  const ms = parseDuration(text);
  if (ms !== null && ms > 0) return ms;
  throw file.problem(path, `expected a positive duration, got '${text}'`, 'example: 10m');
}

function seedsOf({ seeds }: FileMatrix, path: FilePath, file: LocatedFile): readonly number[] {
  const place = [...path, 'seeds'];
  const read = readSeeds(seeds);
  if (read === null) {
    throw file.problem(place, `the range '${seeds}' contains no seeds`, 'example: 1..20');
  }
  if ('first' in read) {
    const { first, last } = read;
    if (last - first >= CELLS_MAX) {
      const message = `the range '${seeds}' contains more than ${formatNumber(CELLS_MAX)} seeds`;
      throw file.problem(place, message, 'use fewer seeds');
    }
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  }
  if (read.some((seed) => !Number.isSafeInteger(seed))) {
    throw file.problem(place, 'a seed is too large', 'use seeds below 2^53');
  }
  return read;
}

/**
 * The workloads that are named; null for all. Each must be one that some system of the matrix can
 * serve.
 */
function workloadsOf(
  matrix: FileMatrix,
  path: FilePath,
  { file, registry }: DraftContext,
): readonly string[] | null {
  if (matrix.workloads === undefined) return null;
  const named = listOf(matrix.workloads);
  const systems = listOf(matrix.systems).flatMap((name) => findSystem(name, registry) ?? []);
  for (const [place, name] of named.entries()) {
    const at = [...path, 'workloads', place];
    if (!registry.workloads.has(name)) {
      throw unknown(file, at, 'workload', name, [...registry.workloads.keys()]);
    }
    if (systems.length > 0 && !systems.some((system) => canServe(system, name, registry))) {
      const offered = systems.flatMap((system) => offeredWorkloads(system, registry));
      const hint = `supported workloads: ${[...new Set(offered)].join(', ')}`;
      throw file.problem(at, `no system in this matrix supports workload ${name}`, hint);
    }
  }
  return named;
}

function servedBy(
  system: System,
  bugs: readonly string[],
  named: readonly string[] | null,
  path: FilePath,
  { file, registry }: DraftContext,
  isHunt: boolean,
): readonly string[] {
  const [bug] = bugs.flatMap((name) => system.bugs.find((each) => each.name === name) ?? []);
  if (named === null) {
    if (bug !== undefined) return [bug.workload];
    return isHunt ? [DRAWN] : system.workloads;
  }
  const served = named.filter((name) => canServe(system, name, registry));
  if (served.length > 0) return served;
  const message = `${system.name} supports none of the workloads in this matrix`;
  const hint = `supported workloads: ${offeredWorkloads(system, registry).join(', ')}`;
  throw file.problem([...path, 'workloads'], message, hint);
}

function nemesisSetsOf(
  { nemeses: written, hunt, sweep }: FileMatrix,
  system: System,
  bugs: readonly string[],
  path: FilePath,
  { file, defaultNemesis }: DraftContext,
): readonly Pick<CellDraft, 'nemesis' | 'formerNemesis' | 'hasDefaultNemesis'>[] {
  if (written === undefined) {
    if (sweep !== undefined) return [{ nemesis: [SWEEP] }];
    if (hunt !== undefined) return [{ nemesis: [DRAWN] }];
    const entries = system.bugs.filter((bug) => bugs.includes(bug.name));
    if (entries.length > 0) {
      return [{ nemesis: [...new Set(entries.flatMap((bug) => bug.nemesis))] }];
    }
    const nemesis = defaultNemesis(system);
    const formerNemesis = borne(FORMER_DEFAULT_NEMESES, system, {});
    const hasChanged = nemesis.join() !== formerNemesis.join();
    return [{ nemesis, hasDefaultNemesis: true, ...(hasChanged && { formerNemesis }) }];
  }
  return listOf(written).map((text, place) => {
    const names = nemesisNames(text);
    const at = [...path, 'nemeses', place];
    if (sweep !== undefined && names.length === 0)
      throw file.problem(at, 'nemesis none cannot be combined with sweep', 'remove it');
    for (const name of names) {
      if (findNemesis(name, system) !== null) continue;
      const own = system.faults ?? [];
      const known = [...[...nemeses, ...own].map((nemesis) => nemesis.name), 'none'];
      if (name !== 'none') throw unknown(file, at, 'nemesis', name, known);
      throw file.problem(
        at,
        'nemesis none cannot be combined with other nemeses',
        'list none as a separate entry',
      );
    }
    const twice = names.find((name, index) => names.indexOf(name) !== index);
    if (twice === undefined) return { nemesis: sweep === undefined ? names : [SWEEP, ...names] };
    throw file.problem(at, `duplicate nemesis '${twice}'`, 'list each nemesis once');
  });
}

/** `partition, kill` → both; `none` → nothing. */
export function nemesisNames(text: string): readonly string[] {
  if (text.trim() === 'none') return [];
  return text.split(',').map((name) => name.trim());
}

function checkBugs(
  bugs: readonly string[],
  system: System,
  path: FilePath,
  file: LocatedFile,
): void {
  const known = system.bugs.map((bug) => bug.name);
  const strange = bugs.find((name) => !known.includes(name));
  if (strange === undefined) return;
  throw unknown(file, [...path, 'bugs'], `${system.name} bug`, strange, known);
}

function unknown(
  file: LocatedFile,
  path: FilePath,
  what: string,
  name: string,
  known: readonly string[],
) {
  const near = closest(name, known);
  return file.problem(
    path,
    `unknown ${what} '${name}'`,
    near === null ? validValues(known) : `did you mean ${near}?`,
  );
}

function validValues(names: readonly string[]): string {
  return names.length === 0 ? 'none are defined' : `valid values: ${names.join(', ')}`;
}
