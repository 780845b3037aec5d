// Sweeps the events of the store.

import { copyProject, sweepIn } from './run-project.ts';

export function sweep(flags, system = 'mapping') {
  return sweepIn(copyProject('store'), `${system} --points events ${flags}`);
}
