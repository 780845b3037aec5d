// Looking things up by the names that users give. What does not exist is one line and a suggestion.

import { findNemesis, nemeses } from '../../nemeses/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import { requireDrivers } from '../base/drivers.ts';
import { UsageError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import type { Finding, PlantedBug, System } from '../system/system.ts';
import { canServe, findSystem, offeredWorkloads, type Registry } from './registry.ts';

/** The word that means: no faults. */
export const NO_NEMESIS = 'none';

export function systemNamed(name: string, registry: Registry): System {
  const system = findSystem(name, registry);
  if (system === undefined) return unknown('system', name, [...registry.systems.keys()]);
  requirePackages(system);
  return system;
}

/** Throws a `PackageError` if a package that the test loads is missing or too old. */
export function requirePackages(system: System, workload?: string): void {
  requireDrivers(
    `testing ${system.name}`,
    system.drivers?.(workload) ?? [],
    system.missingPackages,
  );
}

/** One of the workloads that this system can serve. */
export function workloadNamed(name: string, system: System, registry: Registry): Workload {
  const workload = registry.workloads.get(name);
  if (workload === undefined) return unknown('workload', name, offeredWorkloads(system, registry));
  if (canServe(system, name, registry)) return workload;
  throw new UsageError({
    message: `${system.name} does not support workload ${name}`,
    hint: hintFor(name, offeredWorkloads(system, registry)),
  });
}

/** `none` alone is no nemesis at all. */
export function nemesesNamed(
  names: readonly string[],
  system: Pick<System, 'faults'>,
): readonly Nemesis[] {
  if (names.includes(NO_NEMESIS)) {
    if (names.length === 1) return [];
    throw new UsageError({
      message: `nemesis ${NO_NEMESIS} cannot be combined with others`,
      hint: `remove ${NO_NEMESIS}, or use it alone`,
    });
  }
  const own = (system.faults ?? []).map(({ name }) => name);
  const known = [...nemeses.map(({ name }) => name), ...own, NO_NEMESIS];
  return names.map((name) => findNemesis(name, system) ?? unknown('nemesis', name, known));
}

export function bugsNamed(names: readonly string[], system: System): readonly PlantedBug[] {
  const known = system.bugs.map((bug) => bug.name);
  return names.map(
    (name) =>
      system.bugs.find((bug) => bug.name === name) ?? unknown(`${system.name} bug`, name, known),
  );
}

export function findingNamed(name: string, { name: system, findings = [] }: System): Finding {
  const found = findings.find((finding) => finding.name === name);
  return (
    found ??
    unknown(
      `${system} recipe`,
      name,
      findings.map((finding) => finding.name),
    )
  );
}

function unknown(what: string, name: string, choices: readonly string[]): never {
  throw new UsageError({ message: `unknown ${what} '${name}'`, hint: hintFor(name, choices) });
}
