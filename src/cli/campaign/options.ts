// The options of `ordeal campaign`, and those that merging has in common with it.

import { parseShard, shardOfTask } from '../../campaign/shard.ts';
import type { Shard } from '../../campaign/types.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { campaignGateOptions } from '../gate/options.ts';
import { anyText, duration, oneOf, wholeNumber } from '../option-values.ts';
import { acceptChangesRow } from '../options/accept-changes.ts';
import { configRow, outRow } from '../options/common.ts';
import { corpusRow } from '../options/hunt.ts';

const WHAT = 'Execution';
const OUTPUT = 'Output';

const keepChoices = ['all', 'failures'] as const;

function shard(text: string): Parsed<Shard> {
  if (text === 'auto') {
    const found = shardOfTask(process.env);
    if (found !== null) return { ok: true, value: found };
    const hint = 'set JOB_COMPLETION_INDEX, SLURM_ARRAY_TASK_ID or ORDEAL_SLOT, and ORDEAL_SHARDS';
    return { ok: false, problem: 'found no task index in the environment', hint };
  }
  const value = parseShard(text);
  if (value !== null) return { ok: true, value };
  return {
    ok: false,
    problem: 'is not a valid shard',
    hint: 'expected k/n, such as 2/8 for the second of eight shards',
  };
}

/** Shared with `merge` and `submit`. */
export const reportOptions = {
  ...campaignGateOptions,
  out: { ...outRow, group: OUTPUT },
  json: flagRow('print the result as JSON', OUTPUT),
};

export const campaignOptions = {
  dryRun: flagRow('print the plan without running it', WHAT),
  resume: flagRow(
    'resume the newest campaign of this plan, even from another Ordeal version',
    WHAT,
  ),
  acceptChanges: { ...acceptChangesRow, group: WHAT },
  shard: valueRow<Shard | null>({
    group: WHAT,
    placeholder: 'k/n|auto',
    summary: "run shard k of n; auto reads it from the scheduler's environment",
    parse: shard,
    initial: null,
  }),
  jobs: valueRow({
    group: WHAT,
    placeholder: 'n',
    summary: 'parallel simulations',
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  clusterJobs: valueRow<number | null>({
    group: WHAT,
    placeholder: 'n',
    summary: 'parallel Docker, process or Kubernetes runs',
    parse: wholeNumber(1, 64),
    initial: null,
    shown: '1; up to 8 in a sweep of events',
  }),
  retries: valueRow({
    group: WHAT,
    placeholder: 'n',
    summary: 'retries of a cell that does not pass; the worst attempt counts',
    parse: wholeNumber(0, 100),
    initial: 0,
    shown: '0',
  }),
  bail: flagRow('start no more cells after one does not pass', WHAT),
  timeBudget: valueRow<number | null>({
    group: WHAT,
    placeholder: 'duration',
    summary: 'time limit; remaining cells count as unknown',
    parse: duration,
    initial: null,
    shown: 'from the campaign file',
  }),
  corpus: {
    ...corpusRow,
    group: WHAT,
    summary: 'directory in which hunts save and resume their corpus',
  },
  exitZero: flagRow(
    'exit 0 once results are stored, for schedulers that retry failed tasks',
    OUTPUT,
  ),
  keep: valueRow<(typeof keepChoices)[number]>({
    group: OUTPUT,
    placeholder: 'what',
    summary: 'runs to store: all, or failures (discards simulations with the expected result)',
    parse: oneOf(keepChoices),
    initial: 'all',
    shown: 'all',
    choices: () => keepChoices,
  }),
  submitted: valueRow<string | null>({
    group: OUTPUT,
    placeholder: 'hash',
    summary: 'set by ordeal submit: require this plan hash, and print failing runs to the log',
    parse: anyText,
    initial: null,
  }),
  submittedProject: valueRow<string | null>({
    group: OUTPUT,
    placeholder: 'file',
    summary: 'set by ordeal submit: require the files and variables that this file lists',
    parse: anyText,
    initial: null,
  }),
  config: { ...configRow, group: WHAT },
  ...reportOptions,
};

export type CampaignOptions = OptionValues<typeof campaignOptions>;
