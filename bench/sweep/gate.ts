// The wall time and CPU time of etcd's gate in Docker, beside another built checkout. It needs an
// idle Linux machine with a local engine.
//
//   npm run build && npx tsx bench/sweep/gate.ts OTHER [CASE…] [--pairs 3] [--flaw fsync=off]
//     [--workload NAME] [--accept ID]…
//
//   green     the gate of a correct cluster, in both checkouts
//   small     the same with 7 GiB of available memory, compared with this checkout's green gate
//   red       the flaw with --bail, in both checkouts
//   accepted  the flaw with its ids accepted, compared with this checkout's green gate
//
// Without --accept, one more gate finds the ids first.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { medianOf } from '../../src/base/median.ts';
import { readSweep } from '../../src/sweep/stored/stored-sweep.ts';
import { withAvailableMemory } from '../support/ballast.ts';
import { busySeconds, watchProgram } from '../support/program-time.ts';

/** Each case compares a gate with its baseline. */
const CASES: Readonly<Record<string, readonly [baseline: Gate, gate: Gate]>> = {
  green: ['other green', 'green'],
  small: ['green', 'small'],
  red: ['other red', 'red'],
  accepted: ['green', 'accepted'],
};
const COLUMNS = ['exit', 'scenarios', 'clusters', 'wall', 'busy', 'etcd', 'outside'] as const;
const SMALL_BYTES = 7 * 2 ** 30;
const ETCD = ['etcd', '--runtime', 'docker'];

type Gate = 'other green' | 'green' | 'small' | 'other red' | 'red' | 'accepted';
type Column = (typeof COLUMNS)[number];
/** Times are in seconds. */
type Measurement = Readonly<Record<Column, number>> & { readonly ids: readonly string[] };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    pairs: { type: 'string', default: '3' },
    flaw: { type: 'string', default: 'fsync=off' },
    workload: { type: 'string' },
    accept: { type: 'string', multiple: true },
  },
});
const [otherPath, ...names] = positionals;
const usage = `usage: gate.ts OTHER_CHECKOUT [${Object.keys(CASES).join('|')}]… [--pairs N]`;
if (otherPath === undefined || !(Number(values.pairs) >= 1)) throw new Error(usage);
const comparisons = (names.length > 0 ? names : Object.keys(CASES)).map((name) => {
  if (CASES[name] === undefined) throw new Error(usage);
  return CASES[name];
});
const [own, other] = [resolve(import.meta.dirname, '../..'), resolve(otherPath)];
const folder = mkdtempSync(join(tmpdir(), 'gate-'));
const known = join(folder, 'accepted.yaml');
const flaw = ['--option', values.flaw];
const gates: Readonly<Record<Gate, (seed: number) => Promise<Measurement>>> = {
  'other green': (seed) => measure(other, seed, []),
  green: (seed) => measure(own, seed, []),
  small: (seed) => withAvailableMemory(SMALL_BYTES, () => measure(own, seed, [])),
  'other red': (seed) => measure(other, seed, [...flaw, '--bail']),
  red: (seed) => measure(own, seed, [...flaw, '--bail']),
  accepted: (seed) => measure(own, seed, [...flaw, '--known', known]),
};
const results = new Map<Gate, Measurement[]>(comparisons.flat().map((gate) => [gate, []]));

console.log(`Runs and output: ${folder}`);
// The first run of a build creates its images.
for (const checkout of [other, own])
  await ordeal(checkout, folder, [
    'run',
    ...ETCD,
    '--nodes',
    '1',
    '--nemesis',
    'none',
    '--time-limit',
    '1s',
  ]);
if (results.has('accepted')) {
  const ids = values.accept ?? (await measure(own, 1, flaw)).ids;
  const expires = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  const entries = ids.map((signature) => ({ signature, reason: 'A planted flaw', expires }));
  writeFileSync(known, JSON.stringify({ known: entries }));
  console.log(`Accepted: ${ids.join(', ')}`);
}
printRow('', (column) => column);
for (let pair = 1; pair <= Number(values.pairs); pair++) {
  for (const [gate, all] of results) {
    const result = await gates[gate](pair);
    all.push(result);
    printRow(`${gate} ${pair}`, (column) => rounded(result[column]), result.ids.join(', '));
  }
}
console.log('\nMedians');
for (const gate of results.keys()) printRow(gate, (column) => rounded(median(gate, column)));
console.log('\nRatios');
for (const [baseline, gate] of comparisons) {
  printRow(`${gate} / ${baseline}`, (column) =>
    column === 'exit' ? '' : (median(gate, column) / median(baseline, column)).toFixed(2),
  );
}

async function measure(
  checkout: string,
  seed: number,
  flags: readonly string[],
): Promise<Measurement> {
  const cwd = mkdtempSync(join(folder, `seed-${seed}-`));
  const workload = values.workload === undefined ? [] : ['--workload', values.workload];
  const words = ['sweep', ...ETCD, '--level', 'scenarios', '--seed', String(seed), ...workload];
  const [startMs, busyBefore, stop] = [performance.now(), othersSeconds(), watchProgram('etcd')];
  const exit = await ordeal(checkout, cwd, [...words, ...flags]);
  const [wall, busy, etcd] = [
    (performance.now() - startMs) / 1_000,
    othersSeconds() - busyBefore,
    stop(),
  ];
  const {
    levels = [],
    runs,
    violations,
    otherViolations = [],
  } = readSweep(join(cwd, 'runs/latest'));
  const scenarios = levels.find(({ level }) => level === 'scenarios')?.tried ?? 0;
  const ids = [
    ...new Set([...violations, ...otherViolations].map(({ id, signature }) => id ?? signature)),
  ];
  return { exit, scenarios, clusters: runs.length, wall, busy, etcd, outside: busy - etcd, ids };
}

/** The machine's busy time, without that of this benchmark. */
function othersSeconds(): number {
  const { user, system } = process.cpuUsage();
  return busySeconds() - (user + system) / 1e6;
}

/** Returns the exit code of a verdict, and throws on any other. */
async function ordeal(checkout: string, cwd: string, words: readonly string[]): Promise<number> {
  const path = join(cwd, 'output.txt');
  const output = openSync(path, 'w');
  const command = [join(checkout, 'bin/ordeal.mjs'), ...words];
  const child = spawn(process.execPath, command, { cwd, stdio: ['ignore', output, output] });
  const [code] = await once(child, 'exit');
  closeSync(output);
  if (code === null || code > 2) throw new Error(readFileSync(path, 'utf8'));
  return code;
}

function median(gate: Gate, column: Column): number {
  return medianOf((results.get(gate) ?? []).map((result) => result[column])) ?? Number.NaN;
}

function rounded(value: number): string {
  return String(Math.round(value * 10) / 10);
}

function printRow(title: string, cell: (column: Column) => string, note = ''): void {
  const cells = COLUMNS.map((column) => cell(column).padStart(10));
  console.log(`${title.padEnd(20)}${cells.join('')}  ${note}`.trimEnd());
}
