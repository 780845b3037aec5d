// The levels that `--points` requires of an application.

import { expect, it } from 'vitest';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { requiredLevels, resumedLevels } from '../../../src/sweep/required-levels.ts';
import { sweep } from './scripted-sweep.ts';

const application = { isApplication: true, traits: { c: { occasion: 'later' } } };

it.each([
  ['valid', { points: ['calls'] }],
  ['unknown', { points: ['calls'], levels: ['second-faults'] }],
  ['unknown', { points: ['calls'], only: ['CALL'] }],
])(
  'is %s with time for core alone and %j, and names the level left',
  async (verdict, selection) => {
    const stored = await sweep({ ...application, selection: { levels: ['core'] } });
    const results = await sweep({ ...application, stored, selection, timeLimitMs: 0 });
    expect(results.verdict).toBe(verdict);
    expect(coverageLimits(results)[0]).toMatchObject({ subject: 'second-faults' });
  },
);

it('requires the selected points that are outside core', () => {
  expect(requiredLevels({ points: ['calls', 'files'] }, application)).toContain('files');
  expect(requiredLevels({ points: ['calls', 'events'] }, application)).toContain('calls');
});

it('keeps the levels that an earlier release required of a stored sweep', () => {
  const stored = (isRequired) => ({
    selection: { points: ['calls'] },
    levels: [{ level: 'startup', isRequired }],
  });
  expect(resumedLevels(stored(true), undefined, true)).toContain('startup');
  expect(resumedLevels(stored(false), undefined, true)).toBeUndefined();
});
