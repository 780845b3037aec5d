// The options of `ordeal check`.

import { formatDuration } from '../../base/duration.ts';
import type { Json } from '../../base/json.ts';
import { DEFAULT_CHECK_TIME_MS } from '../../run/judging/run-checkers.ts';
import { modelOptions } from '../check/check-options.ts';
import { elleCliOptions } from '../check/elle-cli.ts';
import { historyOptions } from '../check/history-options.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { anyText, duration } from '../option-values.ts';
import { configRow, outRow, verboseRow } from './common.ts';

export const checkOptions = {
  workload: valueRow<string | null>({
    placeholder: 'name',
    summary: 'workload whose checkers to apply to a history file',
    parse: anyText,
    initial: null,
    shown: 'inferred from the operations',
  }),
  budget: valueRow<number | null>({
    placeholder: 'duration',
    summary: 'time limit of the whole command; exceeding it gives unknown',
    parse: duration,
    initial: null,
    shown: `${formatDuration(DEFAULT_CHECK_TIME_MS)} for each checker`,
  }),
  initial: valueRow<Json | undefined>({
    placeholder: 'value',
    summary: 'initial value of registers',
    parse: initialValue,
    initial: undefined,
    shown: 'null',
  }),
  report: valueRow<string | null>({
    placeholder: 'file.html',
    summary: 'write an HTML report of one history file',
    parse: anyText,
    initial: null,
  }),
  config: { ...configRow, summary: 'config file with the rules or workload of a stored run' },
  out: outRow,
  verbose: verboseRow,
  json: flagRow('print the result as JSON'),
  ...historyOptions,
  ...modelOptions,
  ...elleCliOptions,
};

export type CheckOptions = OptionValues<typeof checkOptions>;

/** JSON or EDN: `5`, `"five"`, `nil`; any other text is a text. */
function initialValue(text: string): Parsed<Json> {
  const parsed = anyText(text);
  if (!parsed.ok || text === 'nil') return parsed.ok ? { ok: true, value: null } : parsed;
  try {
    return { ok: true, value: JSON.parse(text) as Json };
  } catch {
    return { ok: true, value: text.replace(/^:(?=.)/, '') };
  }
}
