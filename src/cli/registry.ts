// The names of what there is, for completion and help.

import { nemeses } from '../../nemeses/index.ts';
import { systems } from '../../systems/index.ts';
import { workloads } from '../../workloads/index.ts';
import { bundled, findSystem } from '../registry/registry.ts';
import { suiteNames } from '../registry/suites.ts';
import type { RunSpec } from '../run/types.ts';
import type { PlantedBug, System } from '../system/system.ts';

export function systemNames(): readonly string[] {
  return [...systems.keys(), ...suiteNames];
}

export function workloadNames(): readonly string[] {
  return workloads.map((workload) => workload.name);
}

export function nemesisNames(): readonly string[] {
  return nemeses.map((nemesis) => nemesis.name);
}

export function bugNames(): readonly string[] {
  return [...systems.values()].flatMap((system) => system.bugs.map((bug) => bug.name));
}

/** For each system the names of its own planted bugs. */
export function bugsBySystem(): Readonly<Record<string, readonly string[]>> {
  return bySystem(({ bugs }) => bugs.map((bug) => bug.name));
}

/** For each system the workloads that it can serve. */
export function workloadsBySystem(): Readonly<Record<string, readonly string[]>> {
  return bySystem((system) => system.workloads);
}

function bySystem(namesOf: (system: System) => readonly string[]) {
  return Object.fromEntries([...systems].map(([name, system]) => [name, namesOf(system)]));
}

/** The planted bugs of a stored run, as far as this version knows them. */
export function bugsOfRun({ system, bugs }: RunSpec): readonly PlantedBug[] {
  const known = findSystem(system, bundled)?.bugs ?? [];
  return known.filter(({ name }) => bugs.includes(name));
}
