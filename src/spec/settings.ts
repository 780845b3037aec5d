// One row for each setting of a request: its flag, the values that it accepts, and how a value is
// written on a command line. The type of the table makes a setting without a row a compile error.

import { formatDuration } from '../base/duration.ts';
import { UsageError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { clip, safeJson } from '../base/text.ts';
import { NO_NEMESIS } from '../registry/named.ts';
import { detectorModes } from '../system/failure-detectors.ts';
import type { RunSettings } from './request.ts';
import { decimal, systemOptionsText } from './system-options.ts';

interface ValueKind<T> {
  /** Continues "expected …" in an error. */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
  /** The text after the flag. True writes the flag alone, and false leaves it out. */
  readonly write: (value: T) => string | boolean;
}

interface Setting<T> extends ValueKind<T> {
  readonly flag: string;
}

export type SettingName = keyof RunSettings;

const text: ValueKind<string> = {
  expected: 'a non-empty string',
  accepts: (value) => typeof value === 'string' && value !== '',
  write: (value) => value,
};

const list: ValueKind<readonly string[]> = {
  expected: 'an array of names',
  accepts: (value) => Array.isArray(value) && value.every(text.accepts),
  write: (value) => value.length > 0 && value.join(','),
};

const duration: ValueKind<number> = {
  expected: 'a positive number of milliseconds',
  accepts: isPositive,
  write: formatDuration,
};

const toggle: ValueKind<boolean> = {
  expected: 'true or false',
  accepts: (value) => typeof value === 'boolean',
  write: (value) => value,
};

const onByDefault: ValueKind<boolean> = { ...toggle, write: (value) => !value && 'off' };

/** Its content is checked against a schema when the run is planned. */
const fileOrJson: ValueKind<string | object> = {
  expected: 'a path or a JSON value',
  accepts: (value) => typeof value === 'object' || text.accepts(value),
  write: (value) => (typeof value === 'string' ? value : safeJson(value, 0)),
};

/** In the order in which a command line lists them. */
const SETTINGS: {
  readonly [Name in SettingName]-?: Setting<Exclude<RunSettings[Name], undefined>>;
} = {
  runtime: {
    flag: '--runtime',
    ...oneOf('auto', 'docker', 'process', 'sim', 'attach', 'kubernetes'),
  },
  nodes: { flag: '--nodes', ...integerFrom(1) },
  nodeNames: { flag: '--node-names', ...list },
  image: { flag: '--image', ...text },
  binary: { flag: '--binary', ...text },
  zones: { flag: '--zones', ...fileOrJson },
  workload: { flag: '--workload', ...text },
  nemesis: { flag: '--nemesis', ...list, write: (names) => names.join(',') || NO_NEMESIS },
  nemesisIntervalMs: { flag: '--nemesis-interval', ...duration },
  timeLimitMs: { flag: '--time-limit', ...duration },
  rate: {
    flag: '--rate',
    expected: 'a number of at least 0, or null for no limit',
    accepts: (value) => value === null || value === 0 || isPositive(value),
    write: (value) => (value === null ? 'unlimited' : decimal(value)),
  },
  concurrency: { flag: '--concurrency', ...integerFrom(1) },
  standbyClients: { flag: '--standby-clients', ...integerFrom(1) },
  keys: { flag: '--keys', ...integerFrom(1) },
  operationsPerKeyMax: { flag: '--ops-per-key', ...integerFrom(1) },
  operationTimeoutMs: { flag: '--op-timeout', ...duration },
  consistency: { flag: '--consistency', ...list },
  bufferedWrites: { flag: '--buffered-writes', ...toggle },
  negativeBalances: { flag: '--negative-balances', ...toggle },
  atLeastOnce: { flag: '--at-least-once', ...toggle },
  maxStalenessMs: { flag: '--max-staleness', ...duration },
  maxVersionsBehind: { flag: '--max-versions-behind', ...integerFrom(0) },
  writeOnce: { flag: '--write-once', ...toggle },
  txnLengthMax: { flag: '--txn-length', ...integerFrom(1) },
  availability: {
    flag: '--availability',
    expected: 'a number from 0 to 1',
    accepts: (value) => typeof value === 'number' && value >= 0 && value <= 1,
    write: decimal,
  },
  likeMaelstrom: { flag: '--like-maelstrom', ...toggle },
  recoveryMs: { flag: '--recovery-time', ...duration },
  stopOnViolation: { flag: '--stop-on-violation', ...toggle },
  failureDetectors: { flag: '--failure-detectors', ...oneOf(...detectorModes) },
  options: {
    flag: '--option',
    expected: 'an object',
    accepts: (value) => typeof value === 'object' && !Array.isArray(value),
    write: (value: JsonObject) => Object.keys(value).length > 0 && systemOptionsText(value),
  },
  bugs: { flag: '--bug', ...list },
  finding: { flag: '--finding', ...text },
  plan: { flag: '--plan', ...fileOrJson },
  liveness: { flag: '--liveness', ...oneOf('core', 'none') },
  invariants: { flag: '--invariants', ...onByDefault },
  world: { flag: '--world', ...oneOf('calm', 'swarm') },
  seed: { flag: '--seed', ...integerFrom(0) },
  seeds: { flag: '--seeds', ...integerFrom(1) },
  search: { flag: '--search', ...oneOf('random', 'guided') },
  jobs: { flag: '--jobs', ...integerFrom(1) },
  bail: { flag: '--bail', ...toggle },
  messages: { flag: '--messages', ...toggle },
  keepData: { flag: '--keep-data', ...toggle },
  metrics: { flag: '--metrics', ...onByDefault },
  watchClients: { flag: '--watch-clients', ...toggle },
  metricsPort: { flag: '--metrics-port', ...integerFrom(0) },
  config: { flag: '--config', ...text },
  out: { flag: '--out', ...text },
};

export const settingNames = Object.keys(SETTINGS) as readonly SettingName[];

export function flagOf(name: SettingName): string {
  return SETTINGS[name].flag;
}

/** The command-line arguments that express these settings. */
export function settingArguments(settings: RunSettings): string[] {
  return settingNames.flatMap((name) => {
    const { flag, write } = SETTINGS[name] as Setting<unknown>;
    const written = settings[name] !== undefined && write(settings[name]);
    if (typeof written === 'string') return [flag, written];
    return written ? [flag] : [];
  });
}

/**
 * The settings in an object that a program passed in, which may be untyped JavaScript. Null counts
 * as missing, except for `rate`. Throws a `UsageError` for a value of the wrong type or range.
 */
export function checkedSettings(given: object): RunSettings {
  const entries = settingNames.flatMap((name) => {
    const value = (given as Readonly<Record<string, unknown>>)[name];
    if (value === undefined || (value === null && name !== 'rate')) return [];
    const { accepts, expected } = SETTINGS[name];
    if (accepts(value)) return [[name, value]];
    const found = typeof value === 'object' || typeof value === 'string';
    const shown = clip(found ? JSON.stringify(value) : String(value), 80);
    throw new UsageError({ message: `${name}: expected ${expected}, got ${shown}` });
  });
  return Object.fromEntries(entries);
}

function isPositive(value: unknown): boolean {
  return typeof value === 'number' && Number.isFinite(value) && value > 0;
}

function integerFrom(minimum: number): ValueKind<number> {
  return {
    expected: `an integer of at least ${minimum}`,
    accepts: (value) => Number.isSafeInteger(value) && (value as number) >= minimum,
    write: String,
  };
}

function oneOf<const T extends string>(...choices: readonly T[]): ValueKind<T> {
  return {
    expected: `one of ${choices.join(', ')}`,
    accepts: (value) => choices.includes(value as T),
    write: (value) => value,
  };
}
