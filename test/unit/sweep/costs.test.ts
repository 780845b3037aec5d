// Estimates the time of a sweep's remaining faults.

import { expect, it } from 'vitest';
import { Costs } from '../../../src/sweep/costs.ts';

it('divides scenarios among all jobs only after it has measured them on a shared machine', () => {
  const costs = new Costs(8, false);
  const scenarios = Array(24).fill({ group: 'events' });
  costs.noteScenarios(1, 10_000);
  expect(costs.estimateMs(scenarios, 0)).toBe(80_000);
  for (let run = 0; run < 8; run++) costs.noteScenarios(2, 60_000);
  expect(costs.estimateMs(scenarios, 0)).toBe(90_000);
});
