// What `ordeal compare A B` does: two stored runs side by side.

import { formatElapsed } from '../../base/duration.ts';
import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { count, formatNumber } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import type { RunResults } from '../../results/run.ts';
import { idsOfRun } from '../../run/findings/findings.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import { findRun, readStoredRun, type StoredRun } from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { shownPath } from '../shown-path.ts';

export async function run(
  { output }: CommandContext,
  [a = '', b = '']: readonly string[],
  { out, json }: { readonly out: string; readonly json: boolean },
): Promise<ExitCode> {
  const runs = [a, b].map((name) => readStoredRun(findRun(out, name))) as [StoredRun, StoredRun];
  const [left, right] = runs.map(measure) as [Measures, Measures];
  const settings = differences(runs[0].test.spec, runs[1].test.spec);
  const same = left.verdict === right.verdict && left.signature === right.signature;
  const exitCode = same ? exitCodes.valid : exitCodes.invalid;
  const directories = runs.map(({ directory }) => shownPath(directory));
  if (json) output.json({ exitCode, same, directories, settings, runs: [left, right] });
  else output.result(lines(directories, settings, left, right));
  return exitCode;
}

interface Measures {
  readonly verdict: string;
  readonly signature: string | null;
  readonly ids: readonly string[];
  readonly operations: number;
  /** Share of operations that succeeded. */
  readonly availability: number | null;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  readonly faults: number;
}

function measure({ directory, results }: StoredRun): Measures {
  if (results === null) {
    const hint = 'run ordeal check on it first';
    throw new InputError({ message: `${directory} has no results.json`, hint });
  }
  const { invoked, ok } = results.operations;
  return {
    verdict: results.verdict,
    signature: signatureOf(results),
    ids: idsOfRun(results),
    operations: invoked,
    availability: invoked === 0 ? null : ok / invoked,
    p50Ms: latency(results, 'p50'),
    p99Ms: latency(results, 'p99'),
    faults: results.faults.length,
  };
}

function latency(results: RunResults, percentile: 'p50' | 'p99'): number | null {
  const statistics = results.checkers['stats']?.statistics ?? null;
  const value = member(member(member(statistics, 'overall'), 'latencyMs'), percentile);
  return typeof value === 'number' ? value : null;
}

function member(json: Json, name: string): Json {
  if (json === null || typeof json !== 'object' || Array.isArray(json)) return null;
  return (json as { readonly [name: string]: Json })[name] ?? null;
}

interface Difference {
  readonly setting: string;
  readonly values: readonly [unknown, unknown];
}

function differences(a: object, b: object): readonly Difference[] {
  const names = [...new Set([...Object.keys(a), ...Object.keys(b)])].sort();
  return names.flatMap((setting): Difference[] => {
    const values = [a, b].map((spec) => (spec as Record<string, unknown>)[setting] ?? null);
    const [left, right] = values.map((value) => JSON.stringify(value));
    return left === right ? [] : [{ setting, values: [values[0], values[1]] }];
  });
}

/** Of the columns at least: most tables then look alike. */
const NAME_WIDTH = 14;
const VALUE_WIDTH = 24;

type Row = readonly [name: string, left: string, right: string];

function lines(
  directories: readonly string[],
  settings: readonly Difference[],
  a: Measures,
  b: Measures,
): Line[] {
  const percent = (share: number | null): string =>
    share === null ? '-' : `${(share * 100).toFixed(1)} %`;
  const elapsed = (ms: number | null): string => (ms === null ? '-' : formatElapsed(ms));
  const rows: readonly Row[] = [
    ['verdict', a.verdict, b.verdict],
    ['findings', a.ids.join(', ') || '-', b.ids.join(', ') || '-'],
    ['signature', a.signature ?? '-', b.signature ?? '-'],
    ['operations', formatNumber(a.operations), formatNumber(b.operations)],
    ['availability', percent(a.availability), percent(b.availability)],
    ['latency p50', elapsed(a.p50Ms), elapsed(b.p50Ms)],
    ['latency p99', elapsed(a.p99Ms), elapsed(b.p99Ms)],
    ['faults', String(a.faults), String(b.faults)],
    ...settings.map(
      ({ setting, values: [left, right] }): Row => [
        setting,
        settingText(setting, left),
        settingText(setting, right),
      ],
    ),
  ];
  return [
    [span('heading', 'A'), `  ${directories[0]}`],
    [span('heading', 'B'), `  ${directories[1]}`],
    [],
    ...table(rows),
  ];
}

function table(rows: readonly Row[]): readonly Line[] {
  const nameWidth = Math.max(NAME_WIDTH, ...rows.map(([name]) => name.length));
  const valueWidth = Math.max(VALUE_WIDTH, ...rows.map(([, left]) => left.length));
  return rows.map(([name, left, right]) => [
    span('dim', name.padEnd(nameWidth)),
    ` ${left.padEnd(valueWidth)} `,
    left === right ? right : span('strong', right),
  ]);
}

/** What of a setting fits into a column; `--json` has all of it. */
function settingText(setting: string, value: unknown): string {
  if (value === null) return '-';
  if (setting === 'plan') return planText(value as FaultPlan);
  if (setting === 'script') {
    const { main, final } = value as NonNullable<RunSpec['script']>;
    return count(main.length + final.length, 'operation');
  }
  if (setting === 'profile' && typeof value === 'object') return 'custom profile';
  if (Array.isArray(value)) return value.join(', ') || 'none';
  if (typeof value !== 'object') return String(value);
  const fields = Object.entries(value).map(([name, each]) => `${name}=${String(each)}`);
  return fields.join(', ') || 'none';
}

/** `3 faults: 2 kill, 1 pause`. */
function planText(plan: FaultPlan): string {
  const kinds = new Map<string, number>();
  for (const { kind } of plan) kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  const each = [...kinds].map(([kind, number]) => `${number} ${kind}`).join(', ');
  return each === '' ? 'no faults' : `${count(plan.length, 'fault')}: ${each}`;
}
