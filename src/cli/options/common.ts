// Options that many commands share, and that can be parsed without loading any system.

import { DEFAULT_RUNS_DIRECTORY } from '../../run/stored/runs-directory.ts';
import { flagRow, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';

/** Where runs are stored, for every command that stores or looks at them. */
export const outRow = valueRow({
  placeholder: 'dir',
  summary: 'directory of stored runs',
  parse: anyText,
  initial: DEFAULT_RUNS_DIRECTORY,
  shown: DEFAULT_RUNS_DIRECTORY,
});

/** For every command that prints a run. */
export const verboseRow = flagRow('list every fault');

/** For every command that starts systems, which may be the user's own. */
export const configRow = valueRow<string | null>({
  placeholder: 'file',
  summary: 'config file with your systems',
  parse: anyText,
  initial: null,
  shown: 'nearest ordeal.yaml or ordeal.config.ts',
});
