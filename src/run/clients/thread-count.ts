// The number of threads of a run. A process belongs to the thread `process % threadCount(spec)`.

import type { RunSpec } from '../types.ts';

export type ClientCounts = Pick<RunSpec, 'concurrency' | 'standbyClients'>;

/** The threads of the standby clients follow those of the ordinary clients. */
export function threadCount({ concurrency, standbyClients = 0 }: ClientCounts): number {
  return concurrency + standbyClients;
}
