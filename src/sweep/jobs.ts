// The default number of clusters that run at once.

import { freemem } from 'node:os';

/** Runs mostly wait, so memory limits their number before the processors do. */
const JOBS = { maximum: 4, withScenarios: 8, bytesEach: 2 ** 31 };

export function affordableJobs(hasScenarios: boolean): number {
  const maximum = hasScenarios ? JOBS.withScenarios : JOBS.maximum;
  return Math.max(1, Math.min(maximum, Math.floor(freemem() / JOBS.bytesEach)));
}
