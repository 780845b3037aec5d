// Whole-process CPU time and peak memory of `ordeal check FILE`, compared with another commit.
//
//   npx tsx bench/check/check.ts --against COMMIT|DIRECTORY [--only REGEXP] [--repeats 3]
//     [--tree DIRECTORY] [--inputs DIRECTORY] [--json FILE]
//
// A directory must already be built, and so must `--tree` (default: this checkout). `--only`
// selects rows by name. `--inputs` keeps the generated files (about 700 MB) for the next run. The
// two builds alternate, so that other load on the machine affects both. Requires GNU time.
//
// Files over 32 MiB are checked in a child process. CPU time is then the sum of both processes, but
// peak memory is that of the larger one: it omits the idle parent, about 55 MiB of resident memory.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/base/package-root.ts';
import { type Figure, report } from '../support/measure.ts';
import { wholeNumber } from '../support/words.ts';
import { inputFile } from './inputs.ts';
import { type Row, rows } from './rows.ts';

interface Usage {
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

const { values: flags } = parseArgs({
  options: {
    against: { type: 'string' },
    tree: { type: 'string', default: packageRoot() },
    only: { type: 'string', default: '' },
    repeats: { type: 'string', default: '3' },
    inputs: { type: 'string' },
    json: { type: 'string' },
  },
});
const selected = rows.filter(({ name }) => new RegExp(flags.only).test(name));
const repeats = wholeNumber(flags.repeats);
if (flags.against === undefined) refuse('expected --against COMMIT or --against DIRECTORY');
if (repeats === 0) refuse('--repeats: expected at least 1');
if (selected.length === 0) {
  refuse(`--only matches none of these rows:\n${rows.map(({ name }) => name).join('\n')}`);
}

const scratch = mkdtempSync(join(tmpdir(), 'ordeal-bench-check-'));
process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
const inputs = flags.inputs ?? scratch;
mkdirSync(inputs, { recursive: true });
const baseline = existsSync(flags.against) ? flags.against : buildCommit(flags.against);
const peaksByRow = new Map<string, readonly number[]>();
report(`ordeal check, against ${flags.against}`, selected.flatMap(measure), flags.json ?? null);

function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(254);
}

function buildCommit(commit: string): string {
  const tree = join(scratch, 'baseline');
  execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', packageRoot(), tree]);
  execFileSync('git', ['checkout', '--quiet', commit], { cwd: tree });
  // This also builds.
  execFileSync('npm', ['ci'], { cwd: tree });
  return tree;
}

function measure(row: Row): Figure[] {
  process.stderr.write(`${row.name}\n`);
  const words = ['check', inputFile(inputs, row.input), ...row.flags];
  const pairs = Array.from({ length: repeats }, () => ({
    before: usageOf(baseline, words),
    after: usageOf(flags.tree, words),
  }));
  const compared = (label: string, unit: string, field: keyof Usage): Figure[] => {
    const name = `${row.name}: ${label}`;
    const before = pairs.map((pair) => pair.before[field]);
    const after = pairs.map((pair) => pair.after[field]);
    return [
      { name: `${name} before`, unit, values: before },
      { name, unit, values: after },
      ratio(`${name} ratio`, after, before),
    ];
  };
  const peaks = pairs.map(({ after }) => after.peakMiB);
  peaksByRow.set(row.name, peaks);
  const reference = peaksByRow.get(row.memoryReference ?? '');
  return [
    ...compared('CPU', 's', 'cpuSeconds'),
    ...compared('peak', 'MiB', 'peakMiB'),
    ...(reference === undefined ? [] : [ratio(`${row.name}: peak / --model`, peaks, reference)]),
  ];
}

function ratio(name: string, values: readonly number[], divisors: readonly number[]): Figure {
  return { name, unit: '×', values: values.map((value, at) => value / (divisors[at] as number)) };
}

/** Counts all threads. Throws unless the verdict is `valid`, which it must be for every input. */
function usageOf(tree: string, words: readonly string[]): Usage {
  const file = join(scratch, 'usage');
  const command = [process.execPath, join(tree, 'bin/ordeal.mjs'), ...words];
  const ended = spawnSync('time', ['-o', file, '-f', '%U %S %M', ...command], { encoding: 'utf8' });
  if (ended.error !== undefined) refuse(`cannot run GNU time: ${ended.error.message}`);
  const failure = `expected a valid result from ${command.join(' ')}\n${ended.stdout}${ended.stderr}`;
  assert.equal(ended.status, 0, failure);
  assert.match(ended.stdout, /\bvalid\b/, failure);
  const [user = NaN, system = NaN, peakKiB = NaN] = readFileSync(file, 'utf8')
    .split(' ')
    .map(Number);
  return { cpuSeconds: user + system, peakMiB: peakKiB / 1024 };
}
