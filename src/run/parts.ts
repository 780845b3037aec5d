// From the names in a spec to what they stand for: the one place where a run meets the registries.

import { findNemesis } from '../../nemeses/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import { InputError } from '../base/errors.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { inZones } from '../faults/zoned-runtime.ts';
import { withProgram } from '../registry/given-program.ts';
import { findSystem, type Registry } from '../registry/registry.ts';
import { nodeNames } from '../system/node-names.ts';
import type { ProgressCore, System } from '../system/system.ts';
import type { Zones } from '../system/zones.ts';
import type { RunDependencies } from './dependencies.ts';
import type { RunSpec } from './types.ts';

export interface RunParts {
  readonly system: System;
  readonly workload: Workload;
  /** In the order of the spec. */
  readonly nemeses: readonly Nemesis[];
}

/** Throws an `InputError` where this version of Ordeal does not have what a stored spec names. */
export function partsOf(spec: RunSpec, registry: Registry): RunParts {
  const named = findSystem(spec.system, registry) ?? absent('system', spec.system);
  const system = withProgram(named, spec.program);
  return {
    system,
    workload: workloadOf(spec, registry),
    nemeses: spec.nemesis.map((name) => findNemesis(name, system) ?? absent('nemesis', name)),
  };
}

/** Throws like `partsOf`. */
export function workloadOf({ workload }: RunSpec, registry: Registry): Workload {
  return registry.workloads.get(workload) ?? absent('workload', workload);
}

/** Which nodes suffice for the system to serve, as it is set for this run. */
export function coreOf(system: System, spec: RunSpec): ProgressCore {
  const { progressCore = 'all' } = system;
  if (typeof progressCore !== 'function') return progressCore;
  return progressCore(nodeOptionsOf(system, spec), nodeNames(spec));
}

/** The options that the nodes get, which include their zones. */
export function nodeOptionsOf(system: System, spec: RunSpec): RunSpec['options'] {
  const zones = zonesOf(system, spec);
  return { ...spec.options, ...(zones !== undefined && { zones: zones.nodes }) };
}

/** Where the nodes are: as the run has it, or else the system. */
const zonesOf = (system: System, spec: RunSpec): Zones | undefined =>
  spec.zones ?? system.zones?.(nodeNames(spec));

/** The same, with a runtime whose nodes are in their zones. */
export function placed(spec: RunSpec, dependencies: RunDependencies): RunDependencies {
  const zones = zonesOf(dependencies.system, spec);
  if (zones === undefined) return dependencies;
  return { ...dependencies, runtime: inZones(dependencies.runtime, zones) };
}

function absent(what: string, name: string): never {
  throw new InputError({
    message: `the run's ${what} ${JSON.stringify(name)} is not known to this version of Ordeal`,
    hint: 'use the version that recorded the run; see `test.json` in the run directory',
  });
}
