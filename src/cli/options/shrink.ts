// The options of `ordeal shrink`.

import { formatDuration } from '../../base/duration.ts';
import { flagRow, type OptionValues, valueRow } from '../command.ts';
import { anyText, duration, wholeNumber } from '../option-values.ts';
import { configRow, outRow } from './common.ts';

export const shrinkDefaults = {
  budgetMs: 20 * 60_000,
  attempts: 5_000,
  expensiveAttempts: 200,
  jobs: 1,
} as const;

/** Null stands for "not given": each limit means something to one kind of run. */
export const shrinkOptions = {
  id: valueRow<string | null>({
    placeholder: 'id',
    summary: 'the finding to keep, if there are several',
    parse: anyText,
    initial: null,
    shown: 'the first that its sweep did not accept',
  }),
  budget: valueRow<number | null>({
    placeholder: 'duration',
    summary: 'docker, process: total time limit',
    parse: duration,
    initial: null,
    shown: formatDuration(shrinkDefaults.budgetMs),
  }),
  attempts: valueRow<number | null>({
    placeholder: 'n',
    summary: 'sim: maximum candidate runs',
    parse: wholeNumber(1, 1_000_000),
    initial: null,
    shown: `${shrinkDefaults.attempts}; ${shrinkDefaults.expensiveAttempts} for Node.js programs`,
  }),
  jobs: valueRow<number | null>({
    placeholder: 'n',
    summary: 'parallel runs; sim: worker threads',
    parse: wholeNumber(1, 256),
    initial: null,
    shown: `by free memory; Kubernetes: 1; sim: ${shrinkDefaults.jobs}`,
  }),
  config: configRow,
  out: outRow,
  json: flagRow('print the result as JSON'),
};

export type ShrinkOptions = OptionValues<typeof shrinkOptions>;
