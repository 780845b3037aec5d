// How many mistakes that nobody planted does the search find, and how soon? Each is made in a copy
// of a checkout, and searched for with nothing told about it. See docs/benchmarks.md.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parseDuration } from '../../src/base/duration.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { bundled } from '../../src/registry/registry.ts';
import { RunFile, type StoredTest } from '../../src/run/stored-run.ts';
import { simulate } from '../../src/search/simulate.ts';
import { storeRows } from '../support/rows.ts';
import { wholeNumber } from '../support/words.ts';
import { Checkout } from './checkout.ts';
import { mistakes } from './mistakes/index.ts';
import type { Mistake } from './mistakes/mistake.ts';
import { type Found, search } from './search.ts';

/** So far apart that no start tries a seed of another. */
const SEEDS_PER_START = 1_000_000;

interface Row extends Found, Pick<Mistake, 'id' | 'system' | 'group'> {
  /** From 1 on. */
  readonly start: number;
}

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
    system: { type: 'string' },
    group: { type: 'string' },
    first: { type: 'string' },
    starts: { type: 'string', default: '1' },
    limit: { type: 'string', default: '25s' },
    seeds: { type: 'string' },
    jobs: { type: 'string', default: '1' },
    json: { type: 'string' },
    tree: { type: 'string', default: packageRoot() },
    command: { type: 'string', default: 'run SYSTEM --runtime sim --world swarm --bail' },
  },
});
const limitMs = parseDuration(options.limit);
if (limitMs === null) throw new Error(`${options.limit} is no duration`);
// `ordeal run` must be told how many; other searches go on for as long as they may.
const seedsUsual = options.command.startsWith('run ') ? SEEDS_PER_START : null;
const seedsMax = options.seeds === undefined ? seedsUsual : wholeNumber(options.seeds);
const jobs = wholeNumber(options.jobs);
const first = options.first === undefined ? mistakes.length : wholeNumber(options.first);
const chosen = interleaved(mistakes.filter(isChosen)).slice(0, first);
if (chosen.length === 0) throw new Error('there is no such mistake: see --only, --system, --group');

const rows: Row[] = earlierRows();
const checkout = new Checkout(resolve(options.tree));
try {
  for (let start = 1; start <= wholeNumber(options.starts); start++) {
    for (const mistake of chosen) await measure(mistake, start);
  }
} finally {
  checkout.remove();
}
printShares('system');
printShares('group');

function isChosen({ id, system, group }: Mistake): boolean {
  const { only, system: ofSystem = system, group: ofGroup = group } = options;
  const isNamed = only === undefined || only.split(',').includes(id);
  return isNamed && system === ofSystem && group === ofGroup;
}

/** The first of every group, then the second …: what is cut off still tells something of each. */
function interleaved(all: readonly Mistake[]): readonly Mistake[] {
  const seen = new Map<string, number>();
  const turns = all.map((mistake) => {
    const turn = seen.get(mistake.group) ?? 0;
    seen.set(mistake.group, turn + 1);
    return { mistake, turn };
  });
  return turns.sort((a, b) => a.turn - b.turn).map(({ mistake }) => mistake);
}

async function measure(mistake: Mistake, start: number): Promise<void> {
  const { id, system, group } = mistake;
  if (rows.some((row) => row.id === id && row.start === start)) return;
  const words = options.command.split(' ').map((word) => (word === 'SYSTEM' ? system : word));
  const fits = await checkout.withMistake(mistake, async () => {
    const found = await search({
      folder: checkout.folder,
      words: [...words, '--jobs', `${jobs}`],
      firstSeed: (start - 1) * SEEDS_PER_START + 1,
      seedsMax,
      limit: (limitMs as number) / 1_000,
      blamesRight,
    });
    rows.push({ id, system, group, start, ...found });
    print(`${id.padEnd(8)} ${group.padEnd(13)} ${start}  ${resultText(found)}`);
    store();
  });
  if (!fits) print(`${id.padEnd(8)} ${group.padEnd(13)} does not fit this checkout`);
}

/** Not known of another checkout, in which a spec means another run. */
async function blamesRight(directory: string): Promise<boolean> {
  if (resolve(options.tree) !== resolve(packageRoot())) return false;
  const { spec }: StoredTest = JSON.parse(readFileSync(join(directory, RunFile.test), 'utf8'));
  return (await simulate(spec, { registry: bundled })).results.verdict === 'invalid';
}

function resultText({ result, seeds, seconds, signature }: Found): string {
  const cost = `${seeds} seeds`.padStart(12) + `${seconds.toFixed(1)} s`.padStart(8);
  return `${result.padEnd(7)}${cost}  ${signature ?? ''}`.trimEnd();
}

/** What is in the file already is not searched for again: a long measurement may be cut off. */
function earlierRows(): Row[] {
  if (options.json === undefined || !existsSync(options.json)) return [];
  const { command, rows } = JSON.parse(readFileSync(options.json, 'utf8'));
  if (command !== options.command) throw new Error(`${options.json} is of another command`);
  return rows;
}

function store(): void {
  const { json, command } = options;
  if (json !== undefined) storeRows(json, { command, limitMs, jobs }, rows);
}

function printShares(by: 'system' | 'group'): void {
  for (const name of new Set(chosen.map((mistake) => mistake[by]))) {
    const own = rows.filter((row) => row[by] === name);
    const count = (result: Found['result']): number =>
      own.filter((row) => row.result === result).length;
    const shares = `${count('found')} of ${own.length} found, ${count('doubted')} doubted`;
    print(`${name.padEnd(18)} ${shares}`);
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
