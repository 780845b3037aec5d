// The CPU time of `ordeal check --consistency MODEL` for every model, on the register transactions of
// a snapshot store. Exits 1 if a model takes over 1.5 times as long as a stronger one that holds.
// Needs GNU time and `npm run build`.
//
//   npx tsx bench/elle/models.ts [FILE] [--transactions 10000] [--lag 0] [--seed 1] [--repeats 3]
//     [--only TEXT]

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { impliedModels, type Model, modelNames } from '../../checkers/elle/models.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { createRandom } from '../../src/base/random.ts';
import { quantile } from '../support/measure.ts';
import { timed } from '../support/timed.ts';
import { snapshotHistory } from './snapshot-store.ts';

const RATIO_MAX = 1.5;
const VERDICTS = ['valid', 'invalid', 'unknown'] as const;

interface Row {
  readonly model: Model;
  readonly holds: boolean;
  readonly seconds: number;
}

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    transactions: { type: 'string', default: '10000' },
    lag: { type: 'string', default: '0' },
    seed: { type: 'string', default: '1' },
    repeats: { type: 'string', default: '3' },
    only: { type: 'string', default: '' },
  },
});

const file = positionals[0] ?? generate();
const rows = modelNames.filter((model) => model.includes(flags.only)).map(measure);
const pairs = rows.flatMap((strong) =>
  rows
    .filter(
      (weak) => strong.holds && weak !== strong && impliedModels(strong.model).has(weak.model),
    )
    .map((weak) => ({ weak, strong, ratio: weak.seconds / strong.seconds })),
);
const [worst] = pairs.sort((a, b) => b.ratio - a.ratio);
if (worst === undefined) throw new Error('no model that holds implies another measured model');
console.log(`worst ratio: ${worst.ratio.toFixed(2)}, ${worst.weak.model} to ${worst.strong.model}`);
if (worst.ratio > RATIO_MAX || pairs.some(({ weak }) => !weak.holds)) process.exitCode = 1;

function generate(): string {
  const directory = mkdtempSync(join(tmpdir(), 'ordeal-models-'));
  process.once('exit', () => rmSync(directory, { recursive: true }));
  const random = createRandom(Number(flags.seed));
  const history = snapshotHistory(Number(flags.transactions), random, Number(flags.lag));
  const path = join(directory, 'history.jsonl');
  writeFileSync(path, history.map((op) => `${JSON.stringify(op)}\n`).join(''));
  return path;
}

function measure(model: Model): Row {
  const ordeal = join(packageRoot(), 'bin/ordeal.mjs');
  const command = [process.execPath, ordeal, 'check', file, '--consistency', model];
  const runs = Array.from({ length: Number(flags.repeats) }, () => timed(command));
  const verdict = VERDICTS[runs[0]?.status ?? -1];
  if (verdict === undefined) throw new Error(`${model}: ${runs[0]?.stderr}`);
  const times = runs.map(({ cpuSeconds }) => cpuSeconds);
  const seconds = quantile(times, 0.5);
  console.log(`${model.padEnd(35)} ${verdict.padEnd(8)} ${seconds.toFixed(2)} s`);
  return { model, holds: verdict === 'valid', seconds };
}
