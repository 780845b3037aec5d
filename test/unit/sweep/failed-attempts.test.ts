// The attempts that did not reproduce a violation are stored with its run, for `ordeal verify`.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readRecurrences } from '../../../src/search/trials/recurrence.ts';
import { rateOf } from '../../../src/verify/confidence.ts';
import { diagnosed, once, sweepEvents } from './scripted-events.ts';
import { INVALID, suspecting, sweep } from './scripted-sweep.ts';

const STALE = diagnosed('linearizable/bad', 'stale-read');
const selection = { only: ['bridge', 'leader-killed'] };

function storedRate({ directory, violations }, id) {
  const measurements = readRecurrences(join(directory, violations[0].run), id);
  return rateOf({ measurements, spec: { runtime: 'docker' } });
}

it('stores those after a shared run, whose violation stays unconfirmed', async () => {
  const results = await sweepEvents({ selection, result: once(STALE) });
  expect(results.violations).toMatchObject([{ isConfirmed: false }]);
  expect(storedRate(results, 'stale-read')).toMatchObject({ hits: 0, of: 3 });
});

it('stores those of each finding of a confirmed run', async () => {
  const first = [diagnosed('linearizable/bad', 'stale-read', 'lost-write')];
  const results = await sweepEvents({
    selection: { only: ['bridge'] },
    result: ([params]) => params?.name === 'bridge' && (first.pop() ?? STALE),
  });
  expect(['stale-read', 'lost-write'].map((id) => storedRate(results, id))).toEqual([
    { hits: 2, of: 2 },
    { hits: 0, of: 2 },
  ]);
});

it('stores those of the suspects at calls', async () => {
  const failed = { ...INVALID, suspicions: suspecting('a') };
  const results = await sweep({ outcome: (_, { number }) => number === 2 && failed });
  expect(storedRate(results, 'rule/bad')).toMatchObject({ hits: 0, of: 3 });
});
