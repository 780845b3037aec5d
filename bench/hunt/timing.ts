// Measures how many mistakes that need precise timing a hunt finds with invariants off. It prints
// only ids and figures, so that the mistakes stay hidden. See bench/README.md.
//
//   npx tsx bench/hunt/timing.ts [--tree DIR] [--only ID,…] [--limit 30s] [--json FILE]

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { parseDuration } from '../../src/base/duration.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { RunFile, type StoredTest } from '../../src/run/stored/stored-run.ts';
import { Checkout } from './checkout.ts';
import type { Mistake } from './mistakes/mistake.ts';
import { timingMistakes } from './mistakes/timing/index.ts';
import { search } from './search.ts';

interface Row extends Pick<Mistake, 'id' | 'system'> {
  readonly isFound: boolean;
  readonly cpuSeconds: number;
  readonly runs: number;
}

const { values: options } = parseArgs({
  options: {
    tree: { type: 'string', default: packageRoot() },
    only: { type: 'string' },
    limit: { type: 'string', default: '30s' },
    json: { type: 'string' },
  },
});
const limitMs = parseDuration(options.limit);
if (limitMs === null) throw new Error(`--limit ${options.limit} is not a duration`);
const chosen = options.only?.split(',').map(mistakeNamed) ?? timingMistakes;

const rows = earlierRows();
const correct = new Checkout(resolve(options.tree));
const patched = new Checkout(correct.folder);
try {
  for (const mistake of chosen) {
    if (rows.some(({ id }) => id === mistake.id)) continue;
    const applies = await patched.withMistake(mistake, async () => {
      record(await hunt(mistake, limitMs / 1_000));
    });
    if (applies) continue;
    print(mistake.id, 'the patch does not apply to this tree');
    process.exitCode = 1;
  }
} finally {
  patched.remove();
  correct.remove();
}
const measured = rows.filter((row) => chosen.some(({ id }) => id === row.id));
print('total', `${measured.filter(({ isFound }) => isFound).length} of ${measured.length} found`);

function mistakeNamed(id: string): Mistake {
  const mistake = timingMistakes.find((each) => each.id === id);
  if (mistake === undefined) throw new Error(`there is no mistake ${id}`);
  return mistake;
}

/** The rows of an interrupted measurement, which are not measured again. */
function earlierRows(): Row[] {
  const { json } = options;
  return json !== undefined && existsSync(json) ? JSON.parse(readFileSync(json, 'utf8')) : [];
}

/** Continues with the next seed after a run that is `unknown`, or `invalid` without the mistake. */
async function hunt({ id, system }: Mistake, limitSeconds: number): Promise<Row> {
  let runs = 0;
  let used = 0;
  for (;;) {
    const { result, seeds, seconds } = await search({
      folder: patched.folder,
      words: ['hunt', system, '--invariants', 'off', '--jobs', '1', '--bail'],
      firstSeed: runs + 1,
      seedsMax: null,
      limit: limitSeconds - used,
      blamesRight: isInvalidWithoutMistake,
    });
    runs += seeds;
    used += seconds;
    if (result !== 'blamed') {
      return { id, system, isFound: result === 'found', cpuSeconds: Number(used.toFixed(1)), runs };
    }
    print(id, `run ${runs} does not count: it is invalid without the mistake too`);
  }
}

/** Uses the simulator of the measured tree, because a spec can mean another run in this one. */
async function isInvalidWithoutMistake(directory: string): Promise<boolean> {
  const url = (file: string): string => pathToFileURL(join(correct.folder, file)).href;
  const { simulate }: typeof import('../../src/search/simulate.ts') = await import(
    url('src/search/simulate.ts')
  );
  const { bundled }: typeof import('../../src/registry/registry.ts') = await import(
    url('src/registry/registry.ts')
  );
  const { spec }: StoredTest = JSON.parse(readFileSync(join(directory, RunFile.test), 'utf8'));
  if (spec.invariants !== false) throw new Error('the hunt ignored --invariants off');
  return (await simulate(spec, { registry: bundled })).results.verdict === 'invalid';
}

function record(row: Row): void {
  rows.push(row);
  if (options.json !== undefined) writeFileSync(options.json, `${JSON.stringify(rows, null, 2)}\n`);
  const cost = `${row.cpuSeconds.toFixed(1)} s`.padStart(8) + `${row.runs} runs`.padStart(12);
  print(row.id, `${row.isFound ? 'found ' : 'missed'}${cost}`);
}

function print(label: string, text: string): void {
  process.stdout.write(`${label.padEnd(12)} ${text}\n`);
}
