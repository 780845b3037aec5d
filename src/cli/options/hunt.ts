// The options of `ordeal hunt`.

import { formatDuration } from '../../base/duration.ts';
import { type OptionValues, valueRow } from '../command.ts';
import { anyText, duration } from '../option-values.ts';
import { runOptions } from '../run/options.ts';

const TIME_MS = 10 * 60_000;

const { nodes, workload, rate, concurrency, keys, bug, option, nemesis } = runOptions;
const { seed, jobs, bail, liveness, config, out, json } = runOptions;
const shown = 'each run draws it';

/** For every command that hunts. */
export const corpusRow = valueRow<string | null>({
  placeholder: 'dir',
  summary: 'keep here what was like no other run, and go on from what is there',
  parse: anyText,
  initial: null,
  shown: 'it ends with the hunt',
});

/** Those of `ordeal run` that mean the same here, and how long it goes on. */
export const huntOptions = {
  time: valueRow({
    placeholder: 'duration',
    summary: 'how long to go on',
    parse: duration,
    initial: TIME_MS,
    shown: formatDuration(TIME_MS),
  }),
  corpus: corpusRow,
  nodes: { ...nodes, shown },
  workload: { ...workload, shown },
  rate: { ...rate, shown },
  concurrency: { ...concurrency, shown },
  keys: { ...keys, shown },
  ...{ bug, option },
  nemesis: { ...nemesis, shown: 'all that the system bears; each run draws some' },
  ...{ seed, jobs, bail, liveness, config, out, json },
};

export type HuntOptions = OptionValues<typeof huntOptions>;
