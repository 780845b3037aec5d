// The options of `ordeal sweep` that accept and report findings.

import { type OptionValues, valueRow } from '../command.ts';
import { defaultedKnown, gateOptions } from '../gate/options.ts';
import { anyText } from '../option-values.ts';

export const reportOptions = {
  ...gateOptions,
  known: defaultedKnown,
  junit: valueRow<string | undefined>({
    group: 'Output',
    placeholder: 'file',
    summary: 'add the reporter junit=file',
    parse: anyText,
    initial: undefined,
  }),
};

export type ReportOptions = OptionValues<typeof reportOptions>;
