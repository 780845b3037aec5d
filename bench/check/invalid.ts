// CPU time and peak memory of `ordeal check FILE` on invalid histories, as ratios to the same
// command on the valid history. This includes the diagnosis. It fails on a wrong verdict, and lists
// the ratios over their target.
//
//   npx tsx bench/check/invalid.ts [--only REGEXP] [--sizes 10000,100000] [--repeats 1]
//     [--tree DIRECTORY] [--inputs DIRECTORY] [--json FILE]
//
// `--only` selects rows by name, such as `bank 10000 late --json`. A row has one anomaly `early`,
// one `late`, or `many`: one in every hundred operations. `--tree` must be built (default: this
// checkout). `--inputs` keeps the generated files (about 900 MB). Requires GNU time.

import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/base/package-root.ts';
import { createRandom } from '../../src/base/random.ts';
import { historyLines } from '../../src/history/export/formats.ts';
import type { History } from '../../src/history/types.ts';
import { type Figure, quantile, report } from '../support/measure.ts';
import { wholeNumber } from '../support/words.ts';
import { PLACEMENTS, type Placement, withAnomalies } from './anomalies.ts';
import { generatedFile, scratchDirectory } from './inputs.ts';
import { type InvalidRow, invalidRows } from './invalid-rows.ts';
import { ratio, refuse, usageOf } from './usage.ts';

const RATIO_MAX = 2;
const JSON_RATIO_MAX = 5;

const { values: flags } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    sizes: { type: 'string', default: '10000,100000' },
    repeats: { type: 'string', default: '1' },
    tree: { type: 'string', default: packageRoot() },
    inputs: { type: 'string' },
    json: { type: 'string' },
  },
});
const sizes = flags.sizes.split(',').map(wholeNumber);
const repeats = wholeNumber(flags.repeats);
if (repeats === 0) refuse('--repeats: expected at least 1');
const inputs = flags.inputs ?? scratchDirectory();

const figures = invalidRows.flatMap((row) =>
  sizes.flatMap((size) => [...measure(row, size, []), ...measure(row, size, ['--json'])]),
);
if (figures.length === 0) {
  refuse(`--only matches no row of ${invalidRows.map(({ name }) => name).join(', ')}`);
}
report('ordeal check, invalid against valid', figures, flags.json ?? null);
const misses = figures.filter(isOverTarget).map(({ name }) => name);
process.stdout.write(`over the target: ${misses.join('; ') || 'none'}\n`);

function isOverTarget({ name, unit, values }: Figure): boolean {
  const target = name.includes('--json') ? JSON_RATIO_MAX : RATIO_MAX;
  return unit === '×' && quantile(values, 0.5) > target;
}

/** Shows whether the measured time includes a complete diagnosis. */
function diagnosisIn(stdout: string): string {
  if (!/(is valid|disappears) if /.test(stdout)) return 'not diagnosed';
  const isPartial = /not classified|"unclassified":\s*\[\s*\{/i.test(stdout);
  return isPartial ? 'partly diagnosed' : 'diagnosed';
}

function measure(row: InvalidRow, size: number, output: readonly string[]): Figure[] {
  const nameOf = (variant: string): string => [row.name, size, variant, ...output].join(' ');
  const selected = PLACEMENTS.filter((placement) => new RegExp(flags.only).test(nameOf(placement)));
  if (selected.length === 0) return [];
  let valid: History | undefined;
  const usages = (variant: Placement | 'valid'): Record<'cpu' | 'peak', number[]> => {
    process.stderr.write(`${nameOf(variant)}\n`);
    const file = generatedFile(inputs, `${row.name}-${size}-${variant}.jsonl`, () => {
      valid ??= row.valid(size, createRandom(1));
      const history = variant === 'valid' ? valid : withAnomalies(valid, row.sites, variant);
      return historyLines(history, 'ordeal');
    });
    const words = ['check', file, ...row.flags, ...output];
    const verdict = variant === 'valid' ? 'valid' : 'invalid';
    const all = Array.from({ length: repeats }, () => usageOf(flags.tree, words, verdict));
    if (variant !== 'valid') process.stderr.write(`  ${diagnosisIn(all[0]?.stdout ?? '')}\n`);
    return { cpu: all.map((each) => each.cpuSeconds), peak: all.map((each) => each.peakMiB) };
  };
  const reference = usages('valid');
  return [
    { name: `${nameOf('valid')}: CPU`, unit: 's', values: reference.cpu },
    { name: `${nameOf('valid')}: peak`, unit: 'MiB', values: reference.peak },
    ...selected.flatMap((placement) => {
      const { cpu, peak } = usages(placement);
      return [
        ratio(`${nameOf(placement)}: CPU`, cpu, reference.cpu),
        ratio(`${nameOf(placement)}: peak`, peak, reference.peak),
      ];
    }),
  ];
}
