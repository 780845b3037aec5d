// Turns the options of `ordeal run`, or the subset that another command has, into a request.

import { UsageError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { TestRequest } from '../../spec/request.ts';
import type { Zones } from '../../system/zones.ts';
import type { RunOptions } from './options.ts';

export function requestOf(system: string, options: Partial<RunOptions>): TestRequest {
  const {
    option = [],
    bug,
    zones,
    plan,
    timeLimit,
    opsPerKey,
    txnLength,
    opTimeout,
    recoveryTime,
    maxStaleness,
    nemesisInterval,
    invariants,
    metrics,
    rate,
    verbose: _verbose,
    json: _json,
    codeCoverage: _codeCoverage,
    ...sameName
  } = options;
  const settings = withoutNulls({
    ...sameName,
    // An absent flag must not override the config.
    bufferedWrites: options.bufferedWrites || null,
    negativeBalances: options.negativeBalances || null,
    atLeastOnce: options.atLeastOnce || null,
    writeOnce: options.writeOnce || null,
    options: systemOptionsOf(option),
    bugs: bug,
    zones: fileOrJson<Zones>(zones),
    plan: fileOrJson<FaultPlan>(plan),
    timeLimitMs: timeLimit,
    operationsPerKeyMax: opsPerKey,
    txnLengthMax: txnLength,
    operationTimeoutMs: opTimeout,
    recoveryMs: recoveryTime,
    maxStalenessMs: maxStaleness,
    nemesisIntervalMs: nemesisInterval,
    invariants: invariants !== 'off',
    metrics: metrics !== 'off',
  });
  return { ...(settings satisfies OnlySettings<typeof settings>), system, rate };
}

/** Makes a flag without a field in the request a compile error. */
type OnlySettings<T> = { [Name in keyof T]: Name extends keyof TestRequest ? T[Name] : never };

/** The option table uses null for a flag that was not given; a request leaves the field out. */
function withoutNulls<T extends object>(values: T): { [Name in keyof T]: Exclude<T[Name], null> } {
  const entries = Object.entries(values).filter(([, value]) => value !== null);
  return Object.fromEntries(entries) as { [Name in keyof T]: Exclude<T[Name], null> };
}

/** From `name=value` pairs, or from one JSON object. */
function systemOptionsOf(texts: readonly string[]): JsonObject {
  const [first = ''] = texts;
  if (first.startsWith('{')) {
    const options = fileOrJson<JsonObject>(first);
    if (typeof options === 'object') return options;
    throw new UsageError({
      message: `--option: expected name=value pairs or a JSON object, got '${first}'`,
      hint: `for example: --option a=1,b=x or --option '{"a": 1, "b": "x,y"}'`,
    });
  }
  const pairs = texts.map((text) => {
    const [name = '', ...value] = text.split('=');
    return [name, value.join('=')];
  });
  return Object.fromEntries(pairs);
}

/** The value if the text is a JSON object or array, else the text itself, which is a path. */
function fileOrJson<T>(text: string | null | undefined): T | string | undefined {
  if (text === null || text === undefined) return undefined;
  if (!/^\s*[[{]/.test(text)) return text;
  try {
    return JSON.parse(text) as T;
  } catch {
    // A file name may start with a bracket.
    return text;
  }
}
