import { expect, it } from 'vitest';
import { affordableJobs } from '../../../src/sweep/jobs.ts';

it.each([
  [3, 2, 8],
  [7, 2, 3],
  [7, 8, 8],
  [30, 2, 1],
])('runs clusters of %i nodes on %i cores %i at a time', (nodes, cores, jobs) => {
  expect(affordableJobs(true, nodes, { cores, freeBytes: 2 ** 36 })).toBe(jobs);
});
