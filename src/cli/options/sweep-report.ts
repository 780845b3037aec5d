// The options of `ordeal sweep` that accept and report findings.
//
// Before anything starts, the action calls `prepareReporting({ known, junit }, configPath)` from
// src/cli/sweep/reporting.ts, with the path of the user's config or Compose file. It then passes
// `ignoredFiles: reporting.files` to `runSweep`, and `reporting` in the options of `printSweep`.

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
