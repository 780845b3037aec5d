// What can be tested, and with what: the systems and workloads that names stand for. Whoever needs
// it is handed one; only what comes with Ordeal, or what the user's config file adds to that.

import { dirname } from 'node:path';
import { usesFootprints } from '../../checkers/footprints/reading.ts';
import { systems } from '../../systems/index.ts';
import { workloads } from '../../workloads/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import type { System } from '../system/system.ts';
import { suiteNames } from './suites.ts';

export interface Registry {
  /** In the order in which they are listed. */
  readonly systems: ReadonlyMap<string, System>;
  readonly workloads: ReadonlyMap<string, Workload>;
  /** Where the user's own come from; null where only the bundled ones are known. */
  readonly config: ConfigFile | null;
  /** The databases that come with Ordeal, as far as they were asked for. */
  readonly suites: ReadonlyMap<string, System>;
}

export interface ConfigFile {
  /** Its `projectDirectory`, as an absolute path. */
  readonly folder?: string;
  /** Absolute. */
  readonly path: string;
  readonly sha256: string;
}

/** Before the name of a system: the one that comes with Ordeal, whatever the user's file says. */
export const BUNDLED = 'bundled:';

/** The system of this name; undefined where there is none. */
export function findSystem(
  name: string,
  { systems, suites }: Pick<Registry, 'systems' | 'suites'>,
): System | undefined {
  const system = systems.get(name);
  if (system !== undefined || !name.startsWith(BUNDLED)) return system;
  const meant = name.slice(BUNDLED.length);
  const found = bundled.systems.get(meant) ?? suites.get(meant);
  return found === undefined ? undefined : { ...found, name };
}

/** Whether a system of this name comes with Ordeal. */
export function isBundled(name: string): boolean {
  return bundled.systems.has(name) || suiteNames.includes(name);
}

/** Whether clients of a system can be asked for what a workload asks for. */
export function canServe(
  system: System,
  workload: string,
  { workloads }: Pick<Registry, 'workloads'>,
): boolean {
  const found = workloads.get(workload);
  if (found?.needsNoClient === true || system.workloads.includes(workload)) return true;
  // By identity, because a config may define another workload of the same name.
  if (system.optInWorkloads?.some((each) => each === found)) return true;
  // A system with checks does not list its footprints, so that no campaign or hunt gains them.
  return found !== undefined && usesFootprints(system, found);
}

/** The workloads to offer in lists and hints, including those that run only if they are named. */
export function offeredWorkloads(
  system: System,
  registry: Pick<Registry, 'workloads'>,
): readonly string[] {
  const optIn = (system.optInWorkloads ?? []).map(({ name }) => name);
  return [...system.workloads, ...optIn.filter((name) => canServe(system, name, registry))];
}

/** What a thread is told, to open the same registry. */
export interface RegistrySource {
  readonly config: string | null;
  readonly suites: readonly string[];
}

/** The directory of the user's files. */
export function projectFolder({ config }: Pick<Registry, 'config'>): string {
  return config === null ? process.cwd() : (config.folder ?? dirname(config.path));
}

export function sourceOf({ config, suites }: Registry): RegistrySource {
  return { config: config === null ? null : config.path, suites: [...suites.keys()] };
}

/** What comes with Ordeal. */
export const bundled: Registry = {
  systems,
  workloads: new Map(workloads.map((workload) => [workload.name, workload])),
  config: null,
  suites: new Map(),
};
