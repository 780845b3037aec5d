// Whole-process CPU time and peak memory of `ordeal check FILE`, compared with another commit.
//
//   npx tsx bench/check/check.ts --against COMMIT|DIRECTORY [--only REGEXP] [--repeats 3]
//     [--tree DIRECTORY] [--inputs DIRECTORY] [--json FILE]
//
// A directory must already be built, and so must `--tree` (default: this checkout). `--only`
// selects rows by name. `--inputs` keeps the generated files (about 700 MB) for the next run. The
// two builds alternate, so that other load on the machine affects both. Requires GNU time.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/base/package-root.ts';
import { type Figure, report } from '../support/measure.ts';
import { wholeNumber } from '../support/words.ts';
import { inputFile, scratchDirectory } from './inputs.ts';
import { type Row, rows } from './rows.ts';
import { ratio, refuse, type Usage, usageOf } from './usage.ts';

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

const scratch = scratchDirectory();
const inputs = flags.inputs ?? scratch;
const baseline = existsSync(flags.against) ? flags.against : buildCommit(flags.against);
const timesByRow = new Map<string, readonly number[]>();
const peaksByRow = new Map<string, readonly number[]>();
report(`ordeal check, against ${flags.against}`, selected.flatMap(measure), flags.json ?? null);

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
  const times = pairs.map(({ after }) => after.cpuSeconds);
  timesByRow.set(row.name, times);
  const plain = timesByRow.get(row.plainReference ?? '');
  return [
    ...compared('CPU', 's', 'cpuSeconds'),
    ...(plain === undefined ? [] : [ratio(`${row.name}: CPU / plain`, times, plain)]),
    ...compared('peak', 'MiB', 'peakMiB'),
    ...(reference === undefined ? [] : [ratio(`${row.name}: peak / --model`, peaks, reference)]),
  ];
}
