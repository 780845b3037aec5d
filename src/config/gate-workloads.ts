// Checks the workloads that a config lists for its gate.

import { hintFor } from '../base/suggest.ts';
import type { System } from '../system/system.ts';
import { problemsOf } from './changes/check-changes.ts';
import type { SystemDefinition } from './definition.ts';
import type { FoundFile } from './place-in.ts';

const FIELD = 'gateWorkloads';

/** Throws an `InputError` unless the list has distinct workloads of the system. */
export function withGateWorkloads(
  system: System,
  { gateWorkloads }: SystemDefinition,
  file: FoundFile,
): System {
  if (gateWorkloads === undefined) return system;
  const problem = problemsOf(file, system.name);
  if (gateWorkloads.length === 0)
    throw problem([FIELD], 'expected a non-empty list', 'list a workload, or remove this field');
  for (const [index, name] of gateWorkloads.entries()) {
    if (gateWorkloads.indexOf(name) < index)
      throw problem([FIELD, name], `'${name}' is listed twice`, 'list each workload once');
    if (system.workloads.includes(name)) continue;
    const text = `'${name}' is not among the system's workloads`;
    throw problem([FIELD, name], text, hintFor(name, system.workloads));
  }
  return { ...system, gateWorkloads };
}
