// The options of `ordeal runs`.

import { parseDuration } from '../../base/duration.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { anyText, oneOf, wholeNumber } from '../option-values.ts';
import { systemNames } from '../registry.ts';
import { outRow } from './common.ts';

/**
 * What a stored run may come to; partial where it never came to a verdict, damaged where its files
 * cannot be read.
 */
export const storedVerdicts = ['valid', 'invalid', 'unknown', 'partial', 'damaged'] as const;

const runtimes = ['docker', 'process', 'sim', 'attach', 'kubernetes'] as const;

const DAY_MS = 24 * 3_600_000;

/** `36h`, `30d`: milliseconds. */
function age(text: string): Parsed<number> {
  const [, days] = /^(\d{1,6})d$/.exec(text) ?? [];
  const value = days === undefined ? parseDuration(text) : Number(days) * DAY_MS;
  if (value !== null) return { ok: true, value };
  return { ok: false, problem: 'is no age', hint: 'write it as 36h or 30d' };
}

export const runsOptions = {
  system: valueRow<string | null>({
    placeholder: 'name',
    summary: 'filter by system',
    parse: anyText,
    initial: null,
    choices: systemNames,
  }),
  runtime: valueRow<string | null>({
    placeholder: 'name',
    summary: 'filter by runtime',
    parse: oneOf(runtimes),
    initial: null,
    choices: () => runtimes,
  }),
  verdict: valueRow<(typeof storedVerdicts)[number] | null>({
    placeholder: 'name',
    summary:
      'filter by verdict: valid, invalid, unknown, partial (unfinished) or damaged (unreadable)',
    parse: oneOf(storedVerdicts),
    initial: null,
    choices: () => storedVerdicts,
  }),
  olderThan: valueRow<number | null>({
    placeholder: 'age',
    summary: 'filter by minimum age, such as 36h or 30d',
    parse: age,
    initial: null,
  }),
  newest: valueRow<number | null>({
    placeholder: 'n',
    summary: 'select only the newest n matches',
    parse: wholeNumber(1, 1_000_000),
    initial: null,
  }),
  keep: valueRow({
    placeholder: 'n',
    summary: 'with --prune: keep the newest n matches',
    parse: wholeNumber(0, 1_000_000),
    initial: 0,
    shown: '0',
  }),
  prune: flagRow(
    'delete the matches, except possibly active runs; damaged runs require --verdict damaged',
  ),
  out: outRow,
  json: flagRow('print the result as JSON'),
};

export type RunsOptions = OptionValues<typeof runsOptions>;
