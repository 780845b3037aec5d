// `npm run test:nightly`: runs the nightly tier, or one slice of it.

import { Command } from 'commander';
import { runLanes } from './lanes.ts';
import { DEFAULT_SEED, planNightly, sliceOfCheckout } from './nightly-run.ts';
import { recordDurations, SLICE_COUNT } from './slices.ts';
import { isNightlyFile, testFiles } from './tier-files.ts';

interface Options {
  readonly seed: string;
  readonly list?: boolean;
  readonly reports?: string;
  readonly record?: boolean;
}

const command: Command = new Command('npm run test:nightly --')
  .argument('[slice]', `1 to ${SLICE_COUNT}, commit (the slice of this commit), or all`, 'all')
  .option('--seed <n>', 'the seed of property tests', DEFAULT_SEED)
  .option('--list', 'print the files, and run nothing')
  .option('--reports <directory>', 'keep the JSON reports of vitest here')
  .option('--record', 'update the durations that balance the slices')
  .allowExcessArguments(false)
  .action(run);
await command.parseAsync();

async function run(choice: string, { seed, list, reports, record }: Options): Promise<void> {
  if (!/^\d{1,15}$/.test(seed)) command.error(`--seed: expected an integer, got "${seed}"`);
  const nightly = planNightly(parseSlice(choice), seed);
  console.log(nightly.announcement);
  if (list) return;

  const { hasPassed, results } = await runLanes([nightly], reports);
  if (record) recordDurations(testFiles().filter(isNightlyFile), results);
  console.log(nightly.summarize(results));
  process.exitCode = hasPassed ? 0 : 1;
}

function parseSlice(choice: string): number | 'all' {
  if (choice === 'all') return choice;
  if (choice === 'commit') return sliceOfCheckout();
  if (/^[1-9]\d*$/.test(choice) && Number(choice) <= SLICE_COUNT) return Number(choice);
  return command.error(`slice: expected 1 to ${SLICE_COUNT}, commit or all, got "${choice}"`);
}
