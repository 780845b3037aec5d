// The default number of clusters that run at once.

import { freemem } from 'node:os';

/**
 * Runs mostly wait, so memory limits their number before the processors do. The size of a copy is
 * unknown before it starts, so each is assumed to need 2 GiB. Scenarios wait for elections and
 * restarts, and take little of Ordeal's own processor time, so more of them run at once.
 */
const JOBS = { maximum: 4, withScenarios: 8, bytesEach: 2 ** 31 };

export function affordableJobs(hasScenarios: boolean): number {
  const maximum = hasScenarios ? JOBS.withScenarios : JOBS.maximum;
  return Math.max(1, Math.min(maximum, Math.floor(freemem() / JOBS.bytesEach)));
}
