// Names the guarantee that a run checks, and the one that the config states.

import { MAX_STALENESS_MS } from '../../../workloads/bounded-staleness.ts';
import { findWorkload } from '../../../workloads/index.ts';
import { consistencyOf, type WorkloadSettings } from '../../../workloads/workload.ts';
import type { Fact } from '../../results/facts.ts';
import type { CheckedGuarantee, Guarantee, Promises, System } from '../../system/system.ts';
import { unusedSettingTexts } from '../../verdict/audit/client-settings.ts';
import {
  FIELDS,
  LINEARIZABLE,
  SINGLE_KEY_WORKLOADS,
  textOf,
} from '../../verdict/guarantee-fields.ts';
import type { GuaranteeFacts } from '../../verdict/untested/guarantees.ts';
import type { RunSpec } from '../types.ts';

/** Null unless the system's config states a guarantee. */
export function statedGuarantee(
  system: System,
  { options, nodes }: Pick<RunSpec, 'options' | 'nodes'>,
): Promises | null {
  const promises = system.promises?.(options, nodes);
  return promises?.byWorkload === undefined ? null : promises;
}

/** Adds the settings that the config states for the spec's workload. Those of the spec take precedence. */
export function withStatedSettings(spec: RunSpec, system: System): RunSpec {
  const stated = statedGuarantee(system, spec)?.byWorkload?.get(spec.workload) ?? {};
  const entries = Object.entries(stated).filter(([, value]) => value !== false);
  if (entries.length === 0) return spec;
  return { ...spec, settings: { ...Object.fromEntries(entries), ...spec.settings } };
}

/** Empty if the checks have no settings, so that the names of the checkers describe them. */
export function checkedGuarantee(
  spec: RunSpec,
  facts: readonly Fact[] = [],
): { readonly guarantee?: CheckedGuarantee } {
  const used = usedBy(spec);
  const texts = FIELDS.flatMap((field) => {
    const value = used[field];
    return value === undefined ? [] : textOf(field, value);
  });
  // Its checker's name does not say that it tolerates stale reads.
  if (spec.workload === 'set') texts.unshift('no lost writes, stale reads allowed');
  if (texts.length === 0) return {};
  if (SINGLE_KEY_WORKLOADS.includes(spec.workload))
    texts[0] = texts[0] === LINEARIZABLE ? 'linearizable' : `${texts[0]} for single-key operations`;
  texts.push(...unusedSettingTexts(spec.workload, facts));
  return { guarantee: { text: texts.join(', '), ...used } };
}

export function guaranteeFacts(spec: RunSpec, system: System): GuaranteeFacts {
  return {
    workload: spec.workload,
    workloads: system.workloads,
    stated: statedGuarantee(system, spec),
    used: { ...usedBy(spec), ...(spec.liveness === 'core' && { liveness: 'core' }) },
    unchecked: system.unchecked ?? [],
  };
}

/** The defaults of a custom workload are not known. */
function usedBy({ workload, settings, availability }: RunSpec): Guarantee {
  const defaults: WorkloadSettings = {
    consistency: workload === 'register' ? [LINEARIZABLE] : consistencyOf(undefined).consistency,
    negativeBalances: false,
    atLeastOnce: false,
    maxStaleness: MAX_STALENESS_MS,
  };
  const supported: readonly string[] = findWorkload(workload)?.settings ?? [];
  return {
    ...Object.fromEntries(Object.entries(defaults).filter(([name]) => supported.includes(name))),
    ...settings,
    ...(availability !== undefined && { availability }),
  };
}
