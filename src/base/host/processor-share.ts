// Measures the share of a processor that this process can get, by keeping it busy.

import { hostMonotonicMs } from '../clock.ts';

/** Long enough for the scheduler to stop favouring a process that has just woken up. */
const SAMPLE_MS = 100;
/** A longer gap between two readings of the clock means that the process was not running. */
const GAP_MS = 0.5;

/** The load average would count other containers' processes, and miss a CPU quota. */
export function processorShare(): number {
  const start = hostMonotonicMs();
  let last = start;
  let ranMs = 0;
  while (last - start < SAMPLE_MS) {
    const now = hostMonotonicMs();
    if (now - last < GAP_MS) ranMs += now - last;
    last = now;
  }
  return ranMs / (last - start);
}
