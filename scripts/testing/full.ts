// `npm run test:full`: the tests that a landing runs after `npm test`. These are each feature's own
// tests, the current turn of the rotation, and the variants of the changed features.

import type { Command } from 'commander';
import { root } from '../../test/support/imports.ts';
import { changedFeatures, featureTasks, variantsFor } from './feature-tasks.ts';
import { changedFiles, resolveCommit } from './git.ts';
import { landingSeconds, planLanding } from './landing.ts';
import { readCursor, rotatedTasks, tasksAt } from './rotation.ts';
import { describeTask, runTasks, type TierOptions, tierCommand } from './tier-command.ts';

interface Options extends TierOptions {
  readonly changed?: boolean;
  readonly since?: string;
}

const command: Command = tierCommand('test:full')
  .option('--changed', 'run only the tests of the changed features')
  .option('--since <commit>', 'the commit to compare with (default: the previous landing)')
  .action(run);
await command.parseAsync();

async function run(options: Options): Promise<void> {
  if (options.since !== undefined && resolveCommit(root, options.since) === null) {
    command.error(`--since: expected a commit of this clone, got "${options.since}"`);
  }
  const cursor = readCursor();
  const base = options.since ?? cursor.base;
  const changed = changedFiles(root, base);
  const features = changedFeatures(changed ?? []);
  console.error(
    changed === null
      ? `this copy does not have the commit ${base}, so only the rotation selects variants`
      : `features changed since ${base}: ${features.map(({ name }) => name).join('; ') || 'none'}`,
  );
  const required =
    options.changed && changed !== null
      ? featureTasks(features)
      : [...featureTasks(), ...tasksAt(cursor, rotatedTasks())];
  const { tasks, postponed } = planLanding(required, variantsFor(changed ?? []));
  if (postponed.length > 0) {
    console.error(
      `${postponed.length} variants do not fit in the budget, and are left to the rotation`,
    );
    const edited = postponed.filter(({ path }) => changed?.includes(path));
    if (edited.length > 0) {
      console.error(
        [
          'these changed files are among them, so run them yourself:',
          ...edited.map(describeTask),
        ].join('\n'),
      );
    }
  }
  console.error(
    `.ci/run takes about ${Math.ceil(landingSeconds(tasks) / 60)} minutes with these files:`,
  );
  await runTasks(tasks, options);
}
