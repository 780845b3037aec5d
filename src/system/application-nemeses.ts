// The default nemeses of an application, or of pods, whose config names none.

import type { System } from './system.ts';

/** The default faults if `clientServices` get requests from a client of the user's. */
export const APPLICATION_NEMESES: readonly string[] = [
  'partition',
  'kill',
  'pause',
  'connection',
  'restart',
  'recreate',
  'http',
];

/** The default faults of a run on pods. A gate uses all that the runtime offers. */
export const POD_NEMESES: readonly string[] = ['partition', 'kill', 'restart'];
/** The same with `hostPID`. */
export const SIGNALLED_POD_NEMESES: readonly string[] = ['partition', 'kill', 'pause', 'restart'];

const DEFAULTS = [APPLICATION_NEMESES, POD_NEMESES, SIGNALLED_POD_NEMESES];

/** Whether the user chose the system's defaults. An equal list in a config is such a choice. */
export function hasCustomNemeses({ usualNemeses }: System): boolean {
  return usualNemeses !== undefined && !DEFAULTS.includes(usualNemeses);
}
