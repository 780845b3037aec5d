// `npm run test:nightly`: runs every test of every file, with all seeds and random cases.

import type { Command } from 'commander';
import { runTasks, type TierOptions, tierCommand } from './tier-command.ts';
import { testFiles } from './tier-files.ts';

const command: Command = tierCommand('test:nightly')
  .argument('[paths...]', 'only the files whose paths start like this', ['all'])
  .option('--seed <n>', 'the seed of property tests', '1')
  .action(run);
await command.parseAsync();

async function run(
  prefixes: string[],
  options: TierOptions & { readonly seed: string },
): Promise<void> {
  const { seed } = options;
  if (!/^\d{1,15}$/.test(seed)) command.error(`--seed: expected an integer, got "${seed}"`);
  process.env['ORDEAL_TEST_SEED'] = seed;
  const paths = prefixes.flatMap((prefix) => {
    const found = testFiles().filter((path) => prefix === 'all' || path.startsWith(prefix));
    if (found.length === 0) command.error(`expected a test file or folder, got "${prefix}"`);
    return found;
  });
  console.error(`the nightly tier, with ORDEAL_TEST_SEED=${seed}:`);
  await runTasks(
    [...new Set(paths)].map((path) => ({ path, tier: 'nightly' })),
    options,
  );
}
