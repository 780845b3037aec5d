// `--nemesis-interval`: a run that requests faults gets one, however long the interval is.

import { expect, it } from 'vitest';
import { run } from '../../src/library/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it.each([
  { nemesisIntervalMs: 10_000, timeLimitMs: 10_000, windows: [[1_000, 10_000]] },
  { nemesisIntervalMs: 10_000, timeLimitMs: 2_000, windows: [[500, 2_000]] },
  {
    nemesisIntervalMs: 2_000,
    timeLimitMs: 8_000,
    windows: [
      [1_000, 3_000],
      [5_000, 7_000],
    ],
  },
])('an interval of $nemesisIntervalMs ms in $timeLimitMs ms', async ({ windows, ...settings }) => {
  const request = { system: 'raft-kv', runtime: 'sim', nemesis: ['partition'], rate: 30, seed: 1 };
  const { verdict, results } = await run({
    ...request,
    ...settings,
    out: temporaryFolder('regular'),
  });
  const sinceMain = (time) => Math.round((time - results.phasesNs.main) / 1e6);
  const planned = results.faults.map(({ planned }) => [planned.at, planned.until].map(sinceMain));
  expect(planned).toEqual(windows);
  expect(results.faults.map(({ evidence }) => evidence.effective)).not.toContain(false);
  expect(verdict).toBe('valid');
});
