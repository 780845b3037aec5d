// The options of `ordeal observe`.

import { formatDuration } from '../../base/duration.ts';
import { type OptionValues, valueRow } from '../command.ts';
import { duration, rules } from '../option-values.ts';
import { runOptions } from '../run/options.ts';

const INTERVAL_MS = 6_000;

const { nodes, workload, rate, concurrency, keys, option, nemesis, bug } = runOptions;
const { runtime, seed, config, out, json } = runOptions;

export const observeOptions = {
  rules: valueRow<readonly string[] | null>({
    placeholder: 'rule,…',
    summary: "alert rules in place of the system's own: 'rate(commit) < 1 for 3s'",
    parse: rules,
    initial: null,
  }),
  interval: valueRow({
    placeholder: 'duration',
    summary: 'how long each fault lasts, and the peace after it',
    parse: duration,
    initial: INTERVAL_MS,
    shown: formatDuration(INTERVAL_MS),
  }),
  nemesis: { ...nemesis, shown: 'all that the system bears and the runtime can do' },
  ...{ nodes, workload, rate, concurrency, keys, bug, option },
  runtime: { ...runtime, initial: 'sim' as const, shown: 'sim' },
  ...{ seed, config, out, json },
};

export type ObserveOptions = OptionValues<typeof observeOptions>;
