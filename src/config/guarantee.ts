// The fields of a config that state the system's guarantee. Each is the default of the flag with
// the same name.

import { ALIASES } from '../../checkers/elle/model-table.ts';
import { modelNamed, modelNames } from '../../checkers/elle/models.ts';
import type { Workload } from '../../workloads/workload.ts';
import { parseDuration } from '../base/duration.ts';
import { InputError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { hintFor } from '../base/suggest.ts';
import type { Guarantee, System } from '../system/system.ts';
import type { LocatedValue } from '../yaml/located-value.ts';
import type { GuaranteeDefinition } from './definition.ts';

/** A part of `OwnSystem`, whose definition depends on this module. */
interface DefinedSystem {
  readonly definition: GuaranteeDefinition & {
    readonly name: string;
    readonly workloads?: readonly string[] | undefined;
  };
  readonly workloads: ReadonlyMap<string, Workload>;
  readonly placeOfField: (...path: string[]) => string;
}

type Field = keyof Guarantee;
type Problem = (field: Field, message: string, hint: string) => InputError;

/** The ranges of the flags, so that the command that reproduces a run is accepted. */
const STALENESS_MS = { minimum: 1, maximum: 86_400_000 };
const VERSIONS_BEHIND = { minimum: 0, maximum: 1_000_000 };

const schemas: Readonly<Record<Field, JsonObject>> = {
  consistency: {
    anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' }, minItems: 1 }],
    description: 'the consistency models to check, such as snapshot-isolation',
  },
  bufferedWrites: {
    type: 'boolean',
    description: 'true if a read may miss the earlier writes of its own transaction',
  },
  negativeBalances: { type: 'boolean', description: 'true if a bank allows negative balances' },
  atLeastOnce: { type: 'boolean', description: 'true if a queue may deliver an element twice' },
  maxStaleness: {
    type: 'string',
    description: 'a duration such as 500ms: how long a read may lag',
  },
  maxVersionsBehind: {
    type: 'integer',
    ...VERSIONS_BEHIND,
    description: 'how many versions a read may lag',
  },
  availability: {
    anyOf: [{ type: 'number', minimum: 0, maximum: 1 }, { enum: ['total'] }],
    description: 'the fraction of operations that must succeed despite faults; total means all',
  },
  liveness: {
    enum: ['core', 'none'],
    description: 'core: the healthy nodes must make progress while the others stay faulty',
  },
};

export const GUARANTEE_FIELDS = Object.keys(schemas) as readonly Field[];

export const guaranteeSchemas: Readonly<Record<'yaml' | 'typescript', JsonObject>> = {
  yaml: schemas,
  typescript: schemas,
};

/** Throws an `InputError` with the position. */
export function readGuarantee(system: LocatedValue, _folder: string): GuaranteeDefinition {
  const definition = pick(system.value as GuaranteeDefinition, GUARANTEE_FIELDS);
  // `guaranteeOf` would find the same problems, but not their exact position.
  parse(definition, (field, message, hint) =>
    (system.field(field) ?? system).problem(`${field}: ${message}`, hint),
  );
  return definition;
}

/** Throws an `InputError` for a bad value, or a setting that none of the system's workloads has. */
export function guaranteeOf({
  definition,
  workloads,
  placeOfField,
}: DefinedSystem): Pick<System, 'promises'> {
  const problem: Problem = (field, message, hint) =>
    new InputError({
      message: `${placeOfField(definition.name, field)}: ${field}: ${message}`,
      hint,
    });
  const stated = parse(pick<GuaranteeDefinition>(definition, GUARANTEE_FIELDS), problem);
  if (Object.keys(stated).length === 0) return {};
  const byWorkload = new Map(
    [...workloads].map(([name, { settings = [] }]) => [name, pick(stated, settings)]),
  );
  for (const field of GUARANTEE_FIELDS) {
    const isOfWorkload = field !== 'availability' && field !== 'liveness';
    if (!isOfWorkload || (stated[field] ?? false) === false) continue;
    const able = [...byWorkload].flatMap(([name, settings]) => (field in settings ? name : []));
    if (able.some((name) => definition.workloads?.includes(name))) continue;
    throw problem(
      field,
      `no workload of ${definition.name} supports this setting`,
      `remove it, or add one of these workloads: ${able.join(', ')}`,
    );
  }
  return { promises: () => ({ ...stated, byWorkload }) };
}

function pick<T extends object>(values: T, names: readonly (keyof T)[]): Partial<T> {
  const present = names.filter((name) => values[name] !== undefined);
  return Object.fromEntries(present.map((name) => [name, values[name]])) as Partial<T>;
}

function parse(definition: GuaranteeDefinition, problem: Problem): Guarantee {
  const { consistency, maxStaleness, availability, ...others } = definition;
  return {
    ...(consistency !== undefined && { consistency: modelsOf([consistency].flat(), problem) }),
    ...(maxStaleness !== undefined && { maxStaleness: stalenessOf(maxStaleness, problem) }),
    ...(availability !== undefined && {
      availability: availability === 'total' ? 1 : availability,
    }),
    ...others,
  };
}

/** Also accepts the flag's form, `a,b`. */
function modelsOf(texts: readonly string[], problem: Problem): readonly string[] {
  return texts
    .flatMap((text) => text.split(','))
    .map((name) => {
      const model = modelNamed(name.trim());
      if (model !== undefined) return model;
      throw problem(
        'consistency',
        `expected a consistency model, got ${JSON.stringify(name)}`,
        hintFor(name, [...modelNames, ...Object.keys(ALIASES)]),
      );
    });
}

function stalenessOf(text: string, problem: Problem): number {
  const ms = parseDuration(text) ?? 0;
  if (ms >= STALENESS_MS.minimum && ms <= STALENESS_MS.maximum) return ms;
  throw problem(
    'maxStaleness',
    `expected a duration from 1ms to 24h, got ${JSON.stringify(text)}`,
    'write it with a unit, such as 500ms or 5s',
  );
}
