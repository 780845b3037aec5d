// Checks that the workload supports the settings that were requested for it.

import type { Workload, WorkloadSettings } from '../../workloads/workload.ts';
import { UsageError } from '../base/errors.ts';
import { flagOf } from './settings.ts';

const FLAGS: { readonly [Name in keyof WorkloadSettings]-?: string } = {
  consistency: flagOf('consistency'),
  bufferedWrites: flagOf('bufferedWrites'),
  negativeBalances: flagOf('negativeBalances'),
  atLeastOnce: flagOf('atLeastOnce'),
  maxStaleness: flagOf('maxStalenessMs'),
  maxVersionsBehind: flagOf('maxVersionsBehind'),
};

/**
 * The settings that are set, or undefined if there are none. Throws a `UsageError` for one that the
 * workload does not support; `all` supplies the hint. `false` is kept only if it overrides `promised`.
 */
export function workloadSettings(
  workload: Workload,
  given: { readonly [Name in keyof WorkloadSettings]: WorkloadSettings[Name] | null },
  all: readonly Workload[],
  promised: WorkloadSettings = {},
): WorkloadSettings | undefined {
  const names = Object.keys(FLAGS) as (keyof WorkloadSettings)[];
  const asked = names.filter((name) => (given[name] ?? false) !== false || promised[name] === true);
  for (const name of asked) refuseUnless(workload, name, all);
  return asked.length === 0
    ? undefined
    : Object.fromEntries(asked.map((name) => [name, given[name]]));
}

function refuseUnless(
  workload: Workload,
  setting: keyof WorkloadSettings,
  all: readonly Workload[],
): void {
  if (workload.settings?.includes(setting) === true) return;
  const able = all.filter(({ settings }) => settings?.includes(setting) === true);
  throw new UsageError({
    message: `${FLAGS[setting]} is not supported by workload ${workload.name}`,
    hint: `supported workloads: ${able.map(({ name }) => name).join(', ')}`,
  });
}
