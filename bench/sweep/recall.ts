// The recall of the gate in the simulator: which scenarios stop which bug, and what each costs. The
// bundled bugs run without their presets and invariants, and the flaws are the sensitivity store's.
//
//   npm run build && npx tsx bench/sweep/recall.ts [SYSTEM|BUG]… [--seeds 1,2,3] [--all] [--correct]
//
// The systems are raft-kv, two-phase-commit, lock-server and store. Each also runs without a bug.
// By default a gate ends at its first violation. With --all, it lists every scenario that fails.
// --correct runs only the systems without a bug, to count false alarms.

import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import type { RunResults } from '../../src/results/run.ts';
import type { SweepOutcome, SweepResults } from '../../src/sweep/types.ts';
import { FLAWS, NARROW_FLAWS, REPLICA_FLAWS } from '../../test/sensitivity/store/switches.ts';
import { BUNDLED, bugsOf, choosePlainly, gateInSimulator } from '../support/bundled-gates.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const STORE = 'store';

interface Case {
  readonly system: string;
  /** Null for the correct system. */
  readonly bug: string | null;
}

interface Cost {
  seconds: number;
  runs: number;
  readonly stops: Set<string>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '1,2,3' },
    all: { type: 'boolean' },
    correct: { type: 'boolean' },
  },
});
const seeds = values.seeds.split(',').map(Number);
const cases = [...BUNDLED, STORE]
  .flatMap((system) =>
    [null, ...(values.correct ? [] : bugNamesOf(system))].map((bug): Case => ({ system, bug })),
  )
  .filter(
    ({ system, bug }) =>
      positionals.length === 0 || positionals.some((name) => name === system || name === bug),
  );
if (cases.length === 0 || seeds.some(Number.isNaN))
  throw new Error('usage: recall.ts [SYSTEM|BUG]… [--seeds 1,2,3] [--all] [--correct]');

const folder = mkdtempSync(join(tmpdir(), 'recall-'));
const costs = new Map<string, Cost>();
const stopped = new Map<string, boolean[]>();
try {
  for (const each of cases) await measure(each);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
console.log('\nScenario, simulated seconds in a correct system, and the bugs that it stopped');
for (const [name, { seconds, runs, stops }] of costs) {
  const cost = runs === 0 ? '' : (seconds / runs).toFixed(1);
  console.log(`${name.padEnd(32)}${cost.padStart(6)}  ${[...stops].join(', ')}`);
}
console.log('\nStopped on most seeds');
for (const [system, all] of stopped)
  console.log(`${system}: ${all.filter(Boolean).length} of ${all.length}`);

function bugNamesOf(system: string): readonly string[] {
  if (system === STORE) return Object.keys({ ...FLAWS, ...NARROW_FLAWS, ...REPLICA_FLAWS });
  return bugsOf(system).map(({ name }) => name);
}

async function measure({ system, bug }: Case): Promise<void> {
  const cells: string[] = [];
  let hits = 0;
  for (const seed of seeds) {
    const outcome = await (system === STORE ? gateStore(bug, seed) : gate({ system, bug }, seed));
    const { results } = outcome;
    const names = failedScenarios(results);
    if (results.verdict === 'invalid') hits++;
    for (const name of names) costOf(name).stops.add(bug ?? `the correct ${system}`);
    if (bug === null) noteCosts(outcome);
    cells.push(names.join(' ') || results.verdict);
  }
  console.log(`${`${system} ${bug ?? '(correct)'}`.padEnd(42)}${hits}  ${cells.join(' | ')}`);
  if (bug !== null) stopped.set(system, [...(stopped.get(system) ?? []), 2 * hits > seeds.length]);
}

function gate({ system, bug }: Case, seed: number): Promise<SweepOutcome> {
  return gateInSimulator(choosePlainly(system, bug, seed, join(folder, 'runs')), !values.all);
}

async function gateStore(flaw: string | null, seed: number): Promise<SweepOutcome> {
  const cwd = mkdtempSync(join(folder, 'store-'));
  cpSync(join(ROOT, 'test/sensitivity/store'), cwd, { recursive: true });
  cpSync(join(ROOT, 'clients/node/ordeal-client.mjs'), join(cwd, 'ordeal-client.mjs'));
  const words = `sweep copies --runtime sim --level scenarios --json --seed ${seed}`.split(' ');
  if (flaw !== null) words.push('--option', `flaw=${flaw}`);
  if (!values.all) words.push('--bail');
  const command = [join(ROOT, 'bin/ordeal.mjs'), ...words];
  const { stdout, stderr } = await execa(process.execPath, command, { cwd, reject: false });
  const { results } = JSON.parse(stdout);
  if (results === undefined) throw new Error(`${stdout}${stderr}`);
  return { results, directory: join(cwd, 'runs/latest') };
}

function failedScenarios({ points, violations }: SweepResults): readonly string[] {
  const violated = points.filter(({ trials }) => Object.values(trials).includes('violated'));
  const faults = [...violations.flatMap(({ appearedIn }) => appearedIn ?? []), ...violated];
  return [...new Set(faults.flatMap(({ point }) => ('scenario' in point ? point.scenario : [])))];
}

function noteCosts({ results, directory }: SweepOutcome): void {
  for (const { name, run, id } of results.scenarios ?? []) {
    const read = (file: string): string => readFileSync(join(directory, run, file), 'utf8');
    const { scenarios = [] }: RunResults = JSON.parse(read('results.json'));
    const { from = 0, until = 1 } = scenarios.find((each) => each.id === id) ?? {};
    const events = read('history.jsonl').split('\n');
    const timeAt = (index: number): number => JSON.parse(events[index] ?? '').time;
    const cost = costOf(name);
    cost.seconds += (timeAt(until - 1) - timeAt(from)) / 1e9;
    cost.runs++;
  }
}

function costOf(name: string): Cost {
  const cost = costs.get(name) ?? { seconds: 0, runs: 0, stops: new Set() };
  costs.set(name, cost);
  return cost;
}
