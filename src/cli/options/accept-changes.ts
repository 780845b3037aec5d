// The flag with which `--resume` and `--corpus` keep the results of other software.

import { flagRow } from '../command.ts';

export const acceptChangesRow = flagRow(
  'keep earlier results even if the software has changed or cannot be compared',
);
