// Names the guarantee that a run checks, and compares it with the one that the config states.

import { impliedModels, type Model, modelNamed } from '../../checkers/elle/models.ts';
import { MAX_STALENESS_MS } from '../../workloads/bounded-staleness.ts';
import { findWorkload } from '../../workloads/index.ts';
import { consistencyOf, type WorkloadSettings } from '../../workloads/workload.ts';
import { formatDuration } from '../base/duration.ts';
import { count } from '../base/text.ts';
import type { RunWarning } from '../results/run.ts';
import type { CheckedGuarantee, Guarantee, Promises, System } from '../system/system.ts';
import type { RunSpec } from './types.ts';

type Field = keyof Guarantee;
type Values = Required<Guarantee>;

interface Rule<T> {
  readonly text: (value: T) => string;
  /** Whether a check with `used`, which is undefined if there is none, covers `stated`. */
  readonly covers: (used: T | undefined, stated: T) => boolean;
}

const LINEARIZABLE: Model = 'linearizable-keys';
/** These check a model on single operations, which cannot show that transactions are isolated. */
const SINGLE_KEY_WORKLOADS = ['register', 'append'];
const TRANSACTION_WORKLOADS = ['list-append', 'rw-register', 'write-skew'];

const RULES: { readonly [Name in Field]: Rule<Values[Name]> } = {
  consistency: {
    text: (models) => models.join(' and '),
    covers: (used, stated) =>
      stated.every((model) => used?.some((each) => implies(each, model as Model))),
  },
  bufferedWrites: {
    text: (isAllowed) => (isAllowed ? 'buffered writes allowed' : 'no buffered writes'),
    covers: (used, stated) => stated || used !== true,
  },
  negativeBalances: {
    text: (isAllowed) => (isAllowed ? 'negative balances allowed' : 'no negative balances'),
    covers: (used, stated) => stated || used === false,
  },
  atLeastOnce: {
    text: (isAllowed) => (isAllowed ? 'at-least-once delivery' : 'exactly-once delivery'),
    covers: (used, stated) => used === false || used === stated,
  },
  maxStaleness: {
    text: (ms) => `reads at most ${formatDuration(ms)} stale`,
    covers: (used, stated) => used !== undefined && used <= stated,
  },
  maxVersionsBehind: {
    text: (versions) => `reads at most ${count(versions, 'version')} behind`,
    covers: (used, stated) => used !== undefined && used <= stated,
  },
  availability: {
    text: (share) => (share === 1 ? 'total availability' : `availability of at least ${share}`),
    covers: (used, stated) => (used ?? 0) >= stated,
  },
  liveness: {
    text: () => 'liveness of a healthy core',
    covers: (used, stated) => stated === 'none' || used === stated,
  },
};

const FIELDS = Object.keys(RULES) as readonly Field[];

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
export function checkedGuarantee(spec: RunSpec): { readonly guarantee?: CheckedGuarantee } {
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
  return { guarantee: { text: texts.join(', '), ...used } };
}

/** One warning for each guarantee that the run checks in a weaker form, or not at all. */
export function uncheckedGuarantees(spec: RunSpec, system: System): RunWarning[] {
  const ofClient = (system.unchecked ?? [])
    .filter(({ workload }) => workload === spec.workload)
    .map(({ subject, text }): RunWarning => ({ code: 'guarantee-unchecked', text, subject }));
  return [...uncheckedOfConfig(spec, system), ...ofClient];
}

function uncheckedOfConfig(spec: RunSpec, system: System): RunWarning[] {
  const stated = statedGuarantee(system, spec);
  if (stated === null) return [];
  const used: Guarantee = {
    ...usedBy(spec),
    ...(spec.liveness === 'core' && { liveness: 'core' }),
  };
  const unchecked = FIELDS.flatMap((field) => {
    const [value, actual] = [stated[field], used[field]];
    if (value === undefined || covers(field, actual, value)) return [];
    const subject = textOf(field, value);
    if (actual !== undefined) return warning(subject, `the check used ${textOf(field, actual)}`);
    const able = system.workloads.filter((name) => field in (stated.byWorkload?.get(name) ?? {}));
    const best = able.find(
      (name) => TRANSACTION_WORKLOADS.includes(name) && String(value) !== LINEARIZABLE,
    );
    return able.length === 0 || able.includes(spec.workload)
      ? warning(subject, 'this test does not check it')
      : warning(
          subject,
          `workload ${spec.workload} does not check it; use --workload ${best ?? able[0]}`,
        );
  });
  return [...unchecked, ...uncheckedTransactions(spec, system, stated)];
}

function uncheckedTransactions(
  { workload }: RunSpec,
  { workloads }: System,
  { consistency = [] }: Guarantee,
): readonly RunWarning[] {
  const able = workloads.find((name) => TRANSACTION_WORKLOADS.includes(name));
  const models = consistency.filter((model) => model !== LINEARIZABLE);
  if (!SINGLE_KEY_WORKLOADS.includes(workload) || !able || models.length === 0) return [];
  const reason = `workload ${workload} has none; use --workload ${able}`;
  return [warning(`${textOf('consistency', models)} transactions`, reason)];
}

function warning(subject: string, reason: string): RunWarning {
  const text = `the config guarantees ${subject}, but ${reason}`;
  return { code: 'guarantee-unchecked', text, subject };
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

function textOf(field: Field, value: Values[Field]): string {
  return (RULES[field] as Rule<Values[Field]>).text(value);
}

function covers(field: Field, used: Guarantee[Field], stated: Values[Field]): boolean {
  return (RULES[field] as Rule<Values[Field]>).covers(used, stated);
}

/** A stored spec may name a model by an alias. */
function implies(name: string, weaker: Model): boolean {
  const model = modelNamed(name);
  return model !== undefined && impliedModels(model).has(weaker);
}
