// The models of `ordeal check --model`, by the names that people write.

import type { Model } from '../../checkers/linearizable/model.ts';
import { MODELS, modelNamed } from '../../checkers/linearizable/models/registry.ts';
import { assert, UsageError } from '../base/errors.ts';
import type { Json, JsonObject } from '../base/json.ts';
import { hintFor } from '../base/suggest.ts';
import type { FormatName } from '../history/import/formats.ts';
import { quoted } from '../history/place.ts';

/** What may be said about a model besides its name. */
export interface ModelChoice {
  readonly name: string;
  /** Refusals, and the result `true` of a set's update, constrain the state. */
  readonly isStrict: boolean;
  /** What the object holds at the beginning; `undefined`: nothing. */
  readonly initial: Json | undefined;
}

/** Models whose state is a value that may have been there before, and what it must be. */
const WITH_INITIAL: Readonly<Record<string, (value: Json) => string | null>> = {
  register: () => null,
  'cas-register': () => null,
  'multi-register': (value) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? null
      : `expected the value of each register, such as '{"x":1}'`,
  counter: (value) => (typeof value === 'number' ? null : 'expected a number'),
};

/** A semaphore is named with its permits. */
const SEMAPHORE = /^semaphore:([1-9]\d{0,8})$/;
const SEMAPHORE_EXAMPLE = 'semaphore:2';

export function modelNames(): readonly string[] {
  return Object.keys(MODELS).map((name) => (name === 'semaphore' ? SEMAPHORE_EXAMPLE : name));
}

/**
 * Throws a `UsageError` for a model that does not exist, or for which what is said means nothing.
 */
export function checkModelChoice({ name, isStrict, initial }: ModelChoice): void {
  const known = MODELS[bundledName(name)];
  if (known === undefined) {
    throw new UsageError({
      message: `unknown model '${name}'`,
      hint: hintForModel(name),
    });
  }
  if (initial !== undefined) checkInitial(name, initial);
  if (isStrict && !known.hasStrict) {
    const strict = Object.keys(MODELS).filter(
      (other) => other !== 'semaphore' && MODELS[other]?.hasStrict === true,
    );
    throw new UsageError({
      message: `--strict is not supported for ${name}`,
      hint: `it applies to ${strict.join(', ')} and semaphore`,
    });
  }
}

function checkInitial(name: string, initial: Json): void {
  const complaint = WITH_INITIAL[name];
  if (complaint === undefined) {
    throw new UsageError({
      message: `--initial is not supported for ${name}`,
      hint: `it applies to ${Object.keys(WITH_INITIAL).join(', ')}, and register workloads`,
    });
  }
  const hint = complaint(initial);
  if (hint === null) return;
  const message = `--initial: ${quoted(initial)} is not a valid state of a ${name}`;
  throw new UsageError({ message, hint });
}

function hintForModel(name: string): string {
  if (name.startsWith('semaphore')) {
    return `write the number of permits after a colon: ${SEMAPHORE_EXAMPLE}`;
  }
  return hintFor(name, modelNames());
}

/** The model of a choice that was checked, for a history that was read from `format`. */
export function modelFor(choice: ModelChoice, format: FormatName): Model<unknown> {
  const model = modelNamed(bundledName(choice.name), optionsOf(choice, format));
  assert(model !== undefined, 'the model name should have been validated earlier');
  return model;
}

function optionsOf({ name, isStrict, initial }: ModelChoice, format: FormatName): JsonObject {
  const permits = SEMAPHORE.exec(name)?.[1];
  return {
    ...(isStrict ? { strict: true } : {}),
    ...(initial === undefined ? {} : { initial }),
    ...(permits === undefined ? {} : { permits: Number(permits) }),
    // An absent key reads as the empty string in porcupine's tests.
    ...(name === 'kv' ? { absent: format === 'porcupine-kv' ? '' : null } : {}),
  };
}

/** The name in the registry; empty where there is no such model. */
function bundledName(name: string): string {
  if (SEMAPHORE.test(name)) return 'semaphore';
  return name !== 'semaphore' && Object.hasOwn(MODELS, name) ? name : '';
}

/** What to try where a model does not know what clients did; `undefined` where nothing fits. */
export function hintForFunctions(functions: readonly string[]): string | undefined {
  if (functions.includes('txn')) return 'transactions are checked with --workload, without --model';
  const able = modelNames().filter((name) => {
    const model = modelNamed(bundledName(name));
    return functions.every((f) => {
      const asked = {
        f,
        key: undefined,
        input: null,
        output: undefined,
        outcome: 'info',
      } as const;
      return model?.complaint?.(asked)?.endsWith(`, not ${f}`) !== true;
    });
  });
  return able.length === 0
    ? undefined
    : `models that support ${functions.join(', ')}: ${able.join(', ')}`;
}
