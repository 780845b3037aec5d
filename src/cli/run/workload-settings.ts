// `--consistency` and the other flags about what a workload asks for: what they mean, and to which
// workload.

import { ALIASES } from '../../../checkers/elle/model-table.ts';
import { modelNamed, modelNames } from '../../../checkers/elle/models.ts';
import type { Workload, WorkloadSettings } from '../../../workloads/workload.ts';
import { UsageError } from '../../base/errors.ts';
import { closest, hintFor } from '../../base/suggest.ts';
import { flagName, type Parsed } from '../command.ts';
import { names } from '../option-values.ts';

const SETTINGS = [
  'consistency',
  'negativeBalances',
  'atLeastOnce',
  'maxStaleness',
  'maxVersionsBehind',
] as const satisfies readonly (keyof WorkloadSettings)[];

/** Every model, weakest first. Adya's PL names are accepted as well. */
export const consistencyModelNames: readonly string[] = modelNames;

/** `snapshot-isolation,strong-session-read-committed`, under their usual names or Adya's. */
export function consistencyModels(text: string): Parsed<readonly string[]> {
  const parsed = names(text);
  if (!parsed.ok) return parsed;
  const value: string[] = [];
  for (const name of parsed.value) {
    const model = modelNamed(name);
    if (model === undefined) {
      const problem =
        parsed.value.length === 1 ? 'is no model' : `has ${name} in it, which is no model`;
      const near = closest(name, [...consistencyModelNames, ...Object.keys(ALIASES)]);
      return {
        ok: false,
        problem,
        hint: near === null ? hintFor(name, consistencyModelNames) : `did you mean ${near}?`,
      };
    }
    value.push(model);
  }
  return { ok: true, value };
}

/**
 * The settings that flags make; undefined where there are none. Throws a `UsageError` for what
 * means nothing.
 */
export function workloadSettings(
  workload: Workload,
  given: { readonly [Name in keyof WorkloadSettings]: WorkloadSettings[Name] | null },
  all: readonly Workload[],
): WorkloadSettings | undefined {
  const asked = SETTINGS.filter((name) => (given[name] ?? false) !== false);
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
    message: `${flagName(setting)} means nothing for workload ${workload.name}`,
    hint: `it is for ${able.map(({ name }) => name).join(', ')}`,
  });
}
