// What of job-runner can be set.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';

/**
 * How keys come to those who reduce them:
 *
 *   merge     all to one, who merges what is sorted already
 *   sampling  to several by ranges, which a sample of the input makes about equal (O'Malley 2008,
 *             "TeraByte Sort on Apache Hadoop")
 *   halves    a range is cut in two for as long as there is too much in it
 */
export const SORTS = ['merge', 'sampling', 'halves'] as const;

export type Sort = (typeof SORTS)[number];

export const JOB_RUNNER_OPTIONS: readonly SystemOption[] = [
  {
    name: 'sort',
    summary: 'how keys are partitioned among reducers',
    default: 'sampling',
    choices: SORTS,
    drawn: SORTS,
  },
  {
    name: 'recordUs',
    summary: 'task time per record, in microseconds',
    default: 200,
    drawn: { minimum: 10, maximum: 500 },
  },
  {
    name: 'stuckPermille',
    summary: 'tasks per thousand that stall for a minute',
    default: 5,
    drawn: { minimum: 1, maximum: 20 },
  },
  {
    name: 'patienceMs',
    summary: 'delay before a backup task starts',
    default: 300,
    minimum: 1,
    drawn: { minimum: 200, maximum: 600 },
  },
  {
    name: 'lostMs',
    summary: 'timeout before a silent worker counts as lost',
    default: 500,
    minimum: 100,
    drawn: { minimum: 300, maximum: 1_000 },
  },
];

export interface Settings {
  readonly sort: Sort;
  readonly recordUs: number;
  readonly stuckPermille: number;
  readonly patienceMs: number;
  readonly lostMs: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(JOB_RUNNER_OPTIONS, options);
  return {
    sort: (options['sort'] ?? 'sampling') as Sort,
    recordUs: number('recordUs'),
    stuckPermille: number('stuckPermille'),
    patienceMs: number('patienceMs'),
    lostMs: number('lostMs'),
  };
}
