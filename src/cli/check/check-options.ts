// The flags of `ordeal check --model`, which are about histories that come from anywhere.

import { formatByteSize, parseByteSize } from '../../base/byte-size.ts';
import type { Json } from '../../base/json.ts';
import type { JudgeSettings } from '../../check/judge-file.ts';
import { modelNames } from '../../check/model-names.ts';
import { FORMATS, type FormatName } from '../../history/import/formats.ts';
import { DEFAULT_CHECK_MEMORY_BYTES } from '../../run/judging/run-checkers.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { anyText, oneOf, wholeNumber } from '../option-values.ts';

const GROUP = 'Linearizability of history files';
const MEMORY_BYTES_MIN = 2 ** 20;
const KEYED = ['yes', 'no', 'auto'] as const;

/** `explain`, `budget` and `json` are not among them: other ways of checking have those too. */
export const modelOptions = {
  model: valueRow<string | null>({
    short: 'm',
    placeholder: 'name',
    summary: `model to check linearizability against: ${modelNames().join(', ')}`,
    group: GROUP,
    parse: anyText,
    initial: null,
    choices: modelNames,
  }),
  format: valueRow<FormatName | null>({
    placeholder: 'name',
    summary: `file format: ${Object.keys(FORMATS).join(', ')}`,
    group: GROUP,
    parse: oneOf(Object.keys(FORMATS) as FormatName[]),
    initial: null,
    shown: 'detected',
    choices: () => Object.keys(FORMATS),
  }),
  strict: flagRow(
    "require that a rejected operation's precondition was false; in a set, that an update returning true changed it",
    GROUP,
  ),
  explain: flagRow('explain each violation step by step', GROUP),
  keyed: valueRow<(typeof KEYED)[number]>({
    placeholder: KEYED.join('|'),
    summary: 'whether values are jepsen.independent [key, value] pairs',
    group: GROUP,
    parse: oneOf(KEYED),
    initial: 'auto',
    shown: 'auto',
    choices: () => KEYED,
  }),
  memory: valueRow<number | null>({
    placeholder: 'size',
    summary: 'memory limit for each history; exceeding it gives unknown',
    group: GROUP,
    parse: byteSize,
    initial: null,
    shown: `${formatByteSize(DEFAULT_CHECK_MEMORY_BYTES)}, for the search only`,
  }),
  jobs: valueRow({
    placeholder: 'n',
    summary: 'files to check in parallel, or search threads for a single file',
    group: GROUP,
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  allowEmpty: flagRow('treat a history with no successful operations as valid', GROUP),
  allowTruncated: flagRow('ignore a truncated last line', GROUP),
} as const;

/** What the flags say about judging, once it is known that there is a model. */
export function judgeSettings(
  model: string,
  options: OptionValues<typeof modelOptions> & { readonly initial: Json | undefined },
  files: number,
): JudgeSettings {
  const { keyed, format, strict, explain, allowEmpty, allowTruncated } = options;
  return {
    model: { name: model, isStrict: strict, initial: options.initial },
    format: format ?? undefined,
    isKeyed: keyed === 'auto' ? undefined : keyed === 'yes',
    allowTruncated,
    allowEmpty,
    explains: explain,
    searchJobs: files === 1 && options.jobs > 1 ? options.jobs : 0,
  };
}

/** The memory limit of the linearizability search. */
export function searchMemoryBytes({ memory }: { readonly memory: number | null }): number {
  return memory ?? DEFAULT_CHECK_MEMORY_BYTES;
}

/** Bytes, from a text such as `4GiB`; at least one mebibyte. */
function byteSize(text: string): Parsed<number> {
  const value = parseByteSize(text);
  if (value !== null && value >= MEMORY_BYTES_MIN) return { ok: true, value };
  const problem = value === null ? 'is not a valid memory size' : 'is too small';
  return { ok: false, problem, hint: 'expected a size of at least 1MiB, such as 512MiB or 4GiB' };
}
