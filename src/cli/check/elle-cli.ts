// The flags of elle-cli (github.com/ligurio/elle-cli), so that its command lines work unchanged.

import { UsageError } from '../../base/errors.ts';
import { flagName, flagRow, type OptionValues, type ValueRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';
import { consistencyModelNames, consistencyModels } from '../run/consistency-models.ts';

const GROUP = 'Compatibility with elle-cli';

/** Models of elle-cli that are workloads here. `set` and `counter` are models here too. */
const WORKLOADS: readonly string[] = [
  'list-append',
  'rw-register',
  'bank',
  'set-full',
  'long-fork',
];

const ignoredOptions = {
  cycleSearchTimeout: ignored('ms', '--budget limits the whole check'),
  directory: ignored('path', 'no files are written'),
  plotFormat: ignored('name', 'no plots are drawn'),
  plotTimeout: ignored('ms', 'no plots are drawn'),
  maxPlotBytes: ignored('n', 'no plots are drawn'),
  groupSize: ignored('n', 'the groups of long-fork are taken from the reads'),
  maxTransfer: ignored('n', 'it does not affect the check'),
};

export const elleCliOptions = {
  consistencyModels: valueRow<readonly string[] | null>({
    short: 'c',
    placeholder: 'a,b',
    summary: 'alias of --consistency',
    group: GROUP,
    parse: consistencyModels,
    initial: null,
    choices: () => consistencyModelNames,
  }),
  allowNegativeBalances: flagRow('alias of --negative-balances', GROUP),
  anomalies: valueRow<string | null>({
    placeholder: 'a,b',
    summary: "accepts only elle-cli's default, G0; use --consistency instead",
    group: GROUP,
    parse: (text) =>
      text === 'G0'
        ? { ok: true, value: text }
        : {
            ok: false,
            problem: 'cannot be selected by name',
            hint: 'name a model that forbids these anomalies with --consistency',
          },
    initial: null,
  }),
  ...ignoredOptions,
};

interface Aliased extends OptionValues<typeof elleCliOptions> {
  readonly model: string | null;
  readonly workload: string | null;
  readonly consistency: readonly string[] | null;
  readonly negativeBalances: boolean;
}

/** The options in Ordeal's own flags. Throws a `UsageError` where a flag and its alias differ. */
export function withoutAliases<T extends Aliased>(options: T): T {
  const { model, workload, consistency, consistencyModels: models } = options;
  if (consistency !== null && models !== null && consistency.join() !== models.join()) {
    throw conflict('--consistency', '--consistency-models');
  }
  const isWorkload = model !== null && WORKLOADS.includes(model);
  if (isWorkload && workload !== null && workload !== model)
    throw conflict('--workload', '--model');
  return {
    ...options,
    ...(isWorkload ? { model: null, workload: model } : {}),
    consistency: consistency ?? models,
    negativeBalances: options.negativeBalances || options.allowNegativeBalances,
  };
}

/** One sentence for each given flag that has no effect. */
export function ignoredFlagNotes(options: Aliased): readonly string[] {
  return Object.entries(ignoredOptions)
    .filter(([key]) => options[key as keyof typeof ignoredOptions] !== null)
    .map(([key, { summary }]) => `${flagName(key)} is ${summary}`);
}

function ignored(placeholder: string, why: string): ValueRow<string | null> {
  const summary = `ignored: ${why}`;
  return valueRow<string | null>({
    placeholder,
    summary,
    group: GROUP,
    parse: anyText,
    initial: null,
  });
}

function conflict(flag: string, alias: string): UsageError {
  return new UsageError({ message: `${flag} and ${alias} differ`, hint: 'give only one of them' });
}
