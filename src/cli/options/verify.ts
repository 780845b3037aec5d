// The options of `ordeal verify`.

import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { defaultedKnown, gateOptions } from '../gate/options.ts';
import { anyText, duration, oneOf, wholeNumber } from '../option-values.ts';
import { helpGroups } from '../run/help-groups.ts';
import { runOptions } from '../run/options.ts';

const { CHECKS, CLUSTER, OUTPUT } = helpGroups;
const STORED = 'as in the stored run';
const switchChoices = ['on', 'off'] as const;

/** As the value of `--bug`. */
export const NO_BUG = 'none';

function percentage(text: string): Parsed<number> {
  const value = /^\d+(\.\d+)?%?$/.test(text) ? Number.parseFloat(text) : 0;
  if (value >= 50 && value < 100) return { ok: true, value: value / 100 };
  const hint = 'expected a percentage of at least 50 and below 100, such as 99';
  return { ok: false, problem: 'is not a valid confidence', hint };
}

export const verifyOptions = {
  id: valueRow<string | null>({
    group: CHECKS,
    placeholder: 'id',
    summary: 'the finding to verify',
    parse: anyText,
    initial: null,
    shown: 'the first that its sweep did not accept',
  }),
  confidence: valueRow({
    group: CHECKS,
    placeholder: 'percent',
    summary: 'confidence required for "gone"',
    parse: percentage,
    initial: 0.95,
    shown: '95',
  }),
  budget: valueRow({
    group: CHECKS,
    placeholder: 'duration',
    summary: 'total time limit',
    parse: duration,
    initial: 20 * 60_000,
    shown: '20m',
  }),
  option: { ...runOptions.option, shown: STORED },
  image: { ...runOptions.image, shown: STORED },
  binary: { ...runOptions.binary, shown: STORED },
  bug: { ...runOptions.bug, summary: `planted bugs to enable, or ${NO_BUG}`, shown: STORED },
  runtime: {
    ...runOptions.runtime,
    summary: 'docker or process, for a finding on real servers',
    shown: STORED,
  },
  jobs: valueRow<number | null>({
    group: CLUSTER,
    placeholder: 'n',
    summary: 'real servers: parallel runs',
    parse: wholeNumber(1, 64),
    initial: null,
    shown: '4, or 8 for scenarios, if memory allows; Kubernetes: 1',
  }),
  config: runOptions.config,
  save: valueRow<(typeof switchChoices)[number]>({
    group: OUTPUT,
    placeholder: 'on|off',
    summary: 'save the plan as a regression test',
    parse: oneOf(switchChoices),
    initial: 'on',
    shown: 'on',
    choices: () => switchChoices,
  }),
  ...gateOptions,
  known: defaultedKnown,
  out: runOptions.out,
  json: flagRow('print the result as JSON', OUTPUT),
};

export type VerifyOptions = OptionValues<typeof verifyOptions>;
