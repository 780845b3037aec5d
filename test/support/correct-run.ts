// The verdict that a correct system must get in a short run on real processes or containers.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';

/**
 * The latest run in the folder `out` must be `valid`. The one exception is that a busy machine may
 * leave some short faults without evidence, though not all of them.
 */
export function expectCorrectRun({ exitCode, stdout, stderr }, out) {
  if (exitCode === 0) return;
  const output = stdout + stderr;
  expect(exitCode, output).toBe(2);
  const { doubts, faults } = JSON.parse(readFileSync(join(out, 'latest/results.json'), 'utf8'));
  expect([...new Set(doubts.map(({ code }) => code))], output).toEqual(['fault-without-evidence']);
  expect(doubts.length, output).toBeLessThan(faults.length);
}
