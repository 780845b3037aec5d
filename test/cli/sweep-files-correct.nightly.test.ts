// A sweep of files completes on a correct simulated store.

import { expect, it } from 'vitest';
import { sweep, TIMEOUT_MS } from './support/sweep-files.ts';

it('completes on the fixed store', { timeout: TIMEOUT_MS }, async () => {
  const { verdict, ending, points } = await sweep('none');
  expect([verdict, ending]).toEqual(['valid', 'complete']);
  const passed = points.flatMap(({ point, trials }) =>
    Object.entries(trials).flatMap(([effect, status]) =>
      status === 'passed' ? `${point.phase} ${effect}` : [],
    ),
  );
  // Each of the four faults, in each of the three phases.
  expect(new Set(passed).size).toBe(12);
});
