// `npm run test:nightly`: runs the nightly tier, or one slice of it.

import { Command } from 'commander';
import { root } from '../../test/support/imports.ts';
import { commitOf } from '../build-commit.mjs';
import { runLanes } from './lanes.ts';
import { passedFiles } from './reports.ts';
import { divide, readDurations, recordDurations, SLICE_COUNT, sliceOfCommit } from './slices.ts';
import { isNightlyFile, selectForMachine, testFiles } from './tier-files.ts';

interface Options {
  readonly seed: string;
  readonly list?: boolean;
  readonly reports?: string;
  readonly record?: boolean;
}

const command: Command = new Command('npm run test:nightly --')
  .argument('[slice]', `1 to ${SLICE_COUNT}, commit (the slice of this commit), or all`, 'all')
  .option('--seed <n>', 'the seed of property tests', '1')
  .option('--list', 'print the files, and run nothing')
  .option('--reports <directory>', 'keep the JSON reports of vitest here')
  .option('--record', 'update the durations that balance the slices')
  .allowExcessArguments(false)
  .action(run);
await command.parseAsync();

async function run(choice: string, { seed, list, reports, record }: Options): Promise<void> {
  if (!/^\d{1,15}$/.test(seed)) command.error(`--seed: expected an integer, got "${seed}"`);
  const slice = parseSlice(choice);
  const all = testFiles().filter(isNightlyFile);
  const chosen = slice === 'all' ? all : (divide(all, readDurations())[slice - 1] ?? []);
  const files = selectForMachine(chosen);
  const name = slice === 'all' ? 'the nightly tier' : `nightly slice ${slice} of ${SLICE_COUNT}`;
  const words = `${slice} --seed ${seed}`;
  const repeat = `reproduce with \`npm run test:nightly -- ${words}\`, or \`.ci/run nightly ${words}\` to install its tools`;
  console.log([`${name}; ${repeat}`, ...files].join('\n  '));
  if (list) return;

  const env = { ORDEAL_TEST_SEED: seed };
  const { hasPassed, results } = await runLanes({ tier: 'nightly', files, reports, env });
  if (record) recordDurations(all, results);
  const leftOut = chosen.length - files.length;
  const counts = `${passedFiles(results).length} of ${chosen.length} files passed`;
  console.log(`${name}: ${counts}${leftOut > 0 ? `, ${leftOut} left out` : ''}; ${repeat}`);
  process.exitCode = hasPassed ? 0 : 1;
}

function parseSlice(choice: string): number | 'all' {
  if (choice === 'all') return choice;
  if (choice === 'commit') {
    const commit = commitOf(root);
    if (commit !== null) return sliceOfCommit(commit);
    console.error('the commit of this copy is unknown; using slice 1');
    return 1;
  }
  if (/^[1-9]\d*$/.test(choice) && Number(choice) <= SLICE_COUNT) return Number(choice);
  return command.error(`slice: expected 1 to ${SLICE_COUNT}, commit or all, got "${choice}"`);
}
