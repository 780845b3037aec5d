// Sweeps the events of the store.

import { copyProject, sweepIn } from './run-project.ts';

export function sweep(flags) {
  return sweepIn(copyProject('store'), `mapping --points events ${flags}`);
}
