// Does the guided search find hard bugs sooner than random seeds do? Both look for each with
// nothing told about it, in the same draws, until the first run that is invalid.
// See docs/benchmarks.md.

import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { parseDuration } from '../../src/base/duration.ts';
import { bundled } from '../../src/registry/registry.ts';
import { Corpus } from '../../src/search/guided/corpus.ts';
import { simulateSeed } from '../../src/search/simulate-seed.ts';
import { quantile } from '../support/measure.ts';
import { storeRows } from '../support/rows.ts';
import { wholeNumber } from '../support/words.ts';
import { hardBugs, jobOf, type Target } from './hard-bugs.ts';

const METHODS = ['random', 'guided'] as const;
type Method = (typeof METHODS)[number];

/** So far apart that no start tries a seed of another. */
const SEEDS_PER_START = 1_000_000;

interface Row extends Target {
  readonly method: Method;
  /** From 1 on. */
  readonly start: number;
  /** False where the search was cut; then the figures say how far it came. */
  readonly isFound: boolean;
  readonly runs: number;
  readonly simulatedSeconds: number;
  readonly cpuSeconds: number;
}

const { values: options } = parseArgs({
  options: {
    starts: { type: 'string', default: '10' },
    limit: { type: 'string', default: '3m' },
    half: { type: 'string' },
    json: { type: 'string' },
  },
});
const limitMs = parseDuration(options.limit);
if (limitMs === null) throw new Error(`${options.limit} is no duration`);
const half = options.half === undefined ? null : wholeNumber(options.half);
const targets = hardBugs().filter((_, place) => half === null || place % 2 === half - 1);

const rows: Row[] = earlierRows();
for (let start = 1; start <= wholeNumber(options.starts); start++) {
  for (const target of targets) {
    for (const method of METHODS) {
      if (rows.some((row) => isOf(row, target, method) && row.start === start)) continue;
      rows.push(await search(target, method, start));
      store();
    }
  }
}
for (const target of targets) {
  const name = `${target.bug}, ${target.setting}`;
  print(name, (method) => rows.filter((row) => isOf(row, target, method)));
}
print('all', (method) => rows.filter((row) => targets.some((one) => isOf(row, one, method))));

function isOf(row: Row, { bug, setting }: Target, method: Method): boolean {
  return row.bug === bug && row.setting === setting && row.method === method;
}

async function search(target: Target, method: Method, start: number): Promise<Row> {
  const corpus = method === 'guided' ? new Corpus(bundled) : null;
  const began = process.cpuUsage();
  let [runs, simulatedSeconds, cpuSeconds, isFound] = [0, 0, 0, false];
  while (!isFound && cpuSeconds * 1_000 < (limitMs as number)) {
    const seed = start * SEEDS_PER_START + runs++;
    const job = { ...jobOf(target, seed), isGuided: corpus !== null };
    const result = await simulateSeed(corpus?.next(job) ?? job, bundled);
    corpus?.reached(result.sightings ?? {});
    if (result.spec !== undefined) corpus?.add(result.spec, result.facts ?? []);
    isFound = result.verdict === 'invalid';
    simulatedSeconds += result.simulatedSeconds;
    const { user, system } = process.cpuUsage(began);
    cpuSeconds = (user + system) / 1e6;
  }
  return { ...target, method, start, isFound, runs, simulatedSeconds, cpuSeconds };
}

/** Means and medians of both searches, and how many times sooner the guided one is. */
function print(name: string, rowsOf: (method: Method) => readonly Row[]): void {
  const [random, guided] = METHODS.map(rowsOf) as [readonly Row[], readonly Row[]];
  const figures = (['simulatedSeconds', 'cpuSeconds'] as const).flatMap((unit) =>
    [mean, median].map((of) => {
      const [one, other] = [random, guided].map((of_) => of(of_.map((row) => row[unit])));
      return `${one?.toFixed(0)}/${other?.toFixed(0)} = ${((one ?? 0) / (other ?? 1)).toFixed(2)}`;
    }),
  );
  const cut = [random, guided].map((all) => all.filter(({ isFound }) => !isFound).length);
  const cells = [name.padEnd(36), ...figures.map((figure) => figure.padStart(18))];
  process.stdout.write(`${cells.join('')}   cut ${cut.join('/')} of ${random.length}\n`);
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** What is in the file already is not searched for again: a long measurement may be cut off. */
function earlierRows(): Row[] {
  if (options.json === undefined || !existsSync(options.json)) return [];
  return JSON.parse(readFileSync(options.json, 'utf8')).rows;
}

function store(): void {
  if (options.json !== undefined) storeRows(options.json, { limitMs }, rows);
}
