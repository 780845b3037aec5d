// Resolves the workloads that a system lists for its gate, each with its own settings.

import type { WorkloadSettings } from '../../workloads/workload.ts';
import { UsageError } from '../base/errors.ts';
import { keptWorkloads } from '../run/defaults.ts';
import { type Chosen, chooseWorkload } from './choose-parts.ts';
import type { TestRequest } from './request.ts';
import { flagOf } from './settings.ts';

const REQUEST_FIELDS = {
  consistency: 'consistency',
  bufferedWrites: 'bufferedWrites',
  negativeBalances: 'negativeBalances',
  atLeastOnce: 'atLeastOnce',
  maxStaleness: 'maxStalenessMs',
  maxVersionsBehind: 'maxVersionsBehind',
} as const satisfies Record<keyof WorkloadSettings, keyof TestRequest>;

const SETTINGS = Object.keys(REQUEST_FIELDS) as readonly (keyof WorkloadSettings)[];

/**
 * Empty if the system lists none, or if the request or its planted bug selects a workload. A flag
 * applies to the workloads that support it. Throws a `UsageError` if none does.
 */
export function gateWorkloadsOf(chosen: Chosen): readonly Chosen[] {
  const { request, inherited, system } = chosen;
  if ((request.workload ?? inherited.workload) !== undefined) return [];
  // The options of a bundled system may give up the guarantee that a workload checks.
  const names = system.gateWorkloads?.filter((name) =>
    keptWorkloads(system, chosen).includes(name),
  );
  if (names === undefined || names.length === 0) return [];
  for (const setting of SETTINGS) {
    const field = REQUEST_FIELDS[setting];
    if (!request[field] || names.some((name) => supports(name, setting, chosen))) continue;
    throw new UsageError({
      message: `${flagOf(field)} is not supported by the workloads of the gate: ${names.join(', ')}`,
      hint: 'select another workload with --workload',
    });
  }
  return names.map((name) => withWorkload(chosen, name));
}

function supports(name: string, setting: keyof WorkloadSettings, { registry }: Chosen): boolean {
  return registry.workloads.get(name)?.settings?.includes(setting) === true;
}

function withWorkload(chosen: Chosen, name: string): Chosen {
  const unsupported = SETTINGS.filter((setting) => !supports(name, setting, chosen));
  const request: TestRequest = {
    ...chosen.request,
    ...Object.fromEntries(unsupported.map((setting) => [REQUEST_FIELDS[setting], undefined])),
    workload: name,
  };
  const { workload, settings } = chooseWorkload(name, { ...chosen, request });
  return { ...chosen, request, workload, settings };
}
