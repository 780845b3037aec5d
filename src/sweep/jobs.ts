// The default number of clusters that run at once.

import { availableParallelism, freemem } from 'node:os';

/**
 * Runs mostly wait, so memory limits their number before the processors do. The size of a copy is
 * unknown before it starts, so each is assumed to need 2 GiB. Scenarios wait for elections and
 * restarts, and take little of Ordeal's own processor time, so more of them run at once.
 */
const JOBS = { maximum: 4, withScenarios: 8, bytesEach: 2 ** 31 };
/** Two cores carry eight clusters of three nodes. With eight of seven nodes, correct ones did not recover. */
const NODES_PER_CORE = 12;

interface Host {
  readonly cores: number;
  readonly freeBytes: number;
}

export function affordableJobs(
  hasScenarios: boolean,
  nodes: number,
  { cores, freeBytes }: Host = { cores: availableParallelism(), freeBytes: freemem() },
): number {
  const carried = Math.floor((NODES_PER_CORE * cores) / nodes);
  const maximum = hasScenarios ? Math.min(JOBS.withScenarios, carried) : JOBS.maximum;
  return Math.max(1, Math.min(maximum, Math.floor(freeBytes / JOBS.bytesEach)));
}
