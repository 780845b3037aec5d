// The options of `ordeal hunt`.

import { formatDuration } from '../../base/duration.ts';
import { type OptionValues, valueRow } from '../command.ts';
import { gateOptions } from '../gate/options.ts';
import { anyText, duration } from '../option-values.ts';
import { runOptions, UNSCALED_TIME_LIMIT } from '../run/options.ts';
import { acceptChangesRow } from './accept-changes.ts';

const TIME_MS = 10 * 60_000;

const { nodes, workload, rate, concurrency, keys, bug, option, nemesis } = runOptions;
const { seed, jobs, bail, liveness, invariants, timeLimit, config, out, json } = runOptions;
const shown = 'sampled per run';

/** For every command that hunts. */
export const corpusRow = valueRow<string | null>({
  placeholder: 'dir',
  summary: 'directory in which to save and resume the corpus',
  parse: anyText,
  initial: null,
  shown: 'not saved',
});

/** Those of `ordeal run` that mean the same here, and how long it goes on. */
export const huntOptions = {
  time: valueRow({
    placeholder: 'duration',
    summary: 'time limit of the search',
    parse: duration,
    initial: TIME_MS,
    shown: formatDuration(TIME_MS),
  }),
  corpus: corpusRow,
  acceptChanges: acceptChangesRow,
  nodes: { ...nodes, shown },
  workload: { ...workload, shown },
  timeLimit: {
    ...timeLimit,
    summary: 'simulated duration of the main phase of each run',
    shown: UNSCALED_TIME_LIMIT,
  },
  rate: { ...rate, shown },
  concurrency: { ...concurrency, shown },
  keys: { ...keys, shown },
  bug,
  option,
  nemesis: { ...nemesis, shown: 'sampled from the faults that the system tolerates' },
  seed,
  jobs: { ...jobs, summary: 'worker threads' },
  bail: { ...bail, summary: 'stop at the first run that does not pass' },
  liveness,
  invariants,
  codeCoverage: runOptions.codeCoverage,
  config,
  ...gateOptions,
  out,
  json,
};

export type HuntOptions = OptionValues<typeof huntOptions>;
