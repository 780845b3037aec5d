// The options and the run that `test:full` and `test:nightly` share.

import { Command } from 'commander';
import { recordDurations, secondsOf, type Task } from './durations.ts';
import { runLanes } from './lanes.ts';
import { describeSlowest } from './reports.ts';

export interface TierOptions {
  readonly list?: boolean;
  readonly record?: boolean;
  readonly reports: string;
}

export function tierCommand(script: string): Command {
  return new Command(`npm run ${script} --`)
    .option('--list', 'print the files, and run nothing')
    .option('--record', 'update scripts/testing/durations.json')
    .option('--reports <directory>', 'the directory for the JSON reports', 'reports/tests');
}

/** Lists the tasks on stdout, from which .ci/run learns which tools to install, and runs them. */
export async function runTasks(chosen: readonly Task[], options: TierOptions): Promise<void> {
  const tasks = selectForMachine(chosen);
  for (const task of tasks) console.log(describeTask(task));
  if (options.list) return;

  const { hasPassed, results } = await runLanes(tasks, options.reports);
  console.log(describeSlowest(results));
  if (!hasPassed) process.exitCode = 1;
  const measured = new Map<Task, number>();
  for (const task of tasks) {
    const result = results.find(({ path }) => path === task.path);
    if (result?.hasPassed) {
      measured.set(task, result.seconds);
      continue;
    }
    console.error(`failed, skipped or not run: npx vitest run --mode ${task.tier} ${task.path}`);
    if (result?.error) console.error(`  ${result.error}`);
    const maySkip = task.tier === 'full' && !process.env['CI'];
    if (!maySkip || result === undefined || result.error) process.exitCode = 1;
  }
  // .ci/run sets this variable.
  const fastTier = Number(process.env['ORDEAL_TEST_FAST_SECONDS']) || undefined;
  if (options.record) recordDurations(measured, fastTier);
}

export function describeTask(task: Task): string {
  const extent = task.titles ? 'selected' : task.tier;
  return `${String(secondsOf(task)).padStart(6)} s  ${extent.padEnd(8)}  ${task.path}`;
}

function selectForMachine(tasks: readonly Task[]): Task[] {
  const { ORDEAL_TEST_WITHOUT: without, ORDEAL_TEST_HISTORIES: recordings } = process.env;
  const obstacleFor = (path: string): string | null => {
    if (without?.split(' ').some((prefix) => prefix !== '' && path.startsWith(prefix)))
      return 'ORDEAL_TEST_WITHOUT is set';
    return !recordings && path.startsWith('test/conformance/')
      ? 'ORDEAL_TEST_HISTORIES is not set'
      : null;
  };
  return tasks.filter(({ path }) => {
    const obstacle = obstacleFor(path);
    if (obstacle !== null) console.error(`${path} is not run: ${obstacle}`);
    return obstacle === null;
  });
}
