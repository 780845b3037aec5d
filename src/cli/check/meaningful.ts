// Which flags of `ordeal check` mean something for what is judged. One that does not is refused:
// who gave it expects something else than what would be answered.

import { UsageError } from '../../base/errors.ts';
import { flagName } from '../command.ts';
import { type CheckOptions, checkOptions } from '../options/check.ts';
import { elleCliOptions } from './elle-cli.ts';

type Flag = keyof CheckOptions;

const ALWAYS: readonly Flag[] = ['budget', 'memory', 'explain', 'json', 'out', 'verbose'];
const OF_FILES: readonly Flag[] = [
  ...ALWAYS,
  'format',
  'keyed',
  'allowTruncated',
  'initial',
  'report',
];
const TRANSACTIONS: readonly Flag[] = ['consistency', 'realTimeEdges', 'assume', 'bufferedWrites'];

const MEANINGFUL = {
  model: {
    flags: [...OF_FILES, 'model', 'strict', 'jobs', 'allowEmpty'],
    words: 'with --model, which checks only the linearizability of single objects',
  },
  workload: {
    flags: [
      ...OF_FILES,
      ...TRANSACTIONS,
      'workload',
      'negativeBalances',
      'totalAmount',
      'linearizable',
    ],
    words: 'without --model',
  },
  etcd: {
    flags: [...ALWAYS, 'report'],
    words: 'to an etcd robustness test report, which is checked against a model of etcd',
  },
  run: {
    flags: [...ALWAYS, 'consistency', 'config'],
    words:
      'to a stored run, which is checked with its recorded settings; pass its history.jsonl instead',
  },
} as const satisfies Readonly<Record<string, { flags: readonly Flag[]; words: string }>>;

/** Throws a `UsageError` for the first flag that was given and means nothing for `what`. */
export function refuseMeaningless(what: keyof typeof MEANINGFUL, options: CheckOptions): void {
  const { flags, words }: { flags: readonly Flag[]; words: string } = MEANINGFUL[what];
  for (const flag of Object.keys(checkOptions) as Flag[]) {
    const row = checkOptions[flag];
    const isGiven = options[flag] !== (row.kind === 'flag' ? false : row.initial);
    if (!isGiven || flag in elleCliOptions || flags.includes(flag)) continue;
    throw new UsageError({
      message: `${flagName(flag)} does not apply ${flag === 'config' ? 'to history files, only to a stored run' : words}`,
      hint: `omit ${flagName(flag)}${what === 'model' ? ' or --model' : ''}`,
    });
  }
}
