// The options of `ordeal sweep` that accept and report findings.

import { type OptionValues, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';

const file = { group: 'Sweep', placeholder: 'file', parse: anyText, initial: undefined };

export const reportOptions = {
  known: valueRow<string | undefined>({
    ...file,
    summary: 'accepted findings, which do not fail the sweep',
    shown: 'ordeal.known.yaml, if it exists',
  }),
  junit: valueRow<string | undefined>({ ...file, summary: 'write the findings as JUnit XML' }),
};

export type ReportOptions = OptionValues<typeof reportOptions>;
