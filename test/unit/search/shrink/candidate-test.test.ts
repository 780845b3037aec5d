// Which simulated candidates count as the same bug.

import { expect, it } from 'vitest';
import { closestTo } from '../../../../src/run/findings/same-bug.ts';
import { candidateTest } from '../../../../src/search/shrink/candidate-test.ts';

const signature = 'linearizable/nonlinearizable';
const stale = { signature, id: 'stale-read' };

it.each([
  [{ id: 'stale-read' }, true],
  [{ id: 'lost-write-or-stale-read' }, false],
  [{ id: 'lost-write' }, false],
  [{ id: 'lost-write', alsoFits: ['stale-read'] }, false],
  [{}, false],
])('a stale read may shrink to %j: %s', (found, expected) => {
  expect(candidateTest(stale, [stale])(signature, [{ signature, ...found }])).toBe(expected);
});

it('a tie does not shrink to one of its hypotheses', () => {
  const tie = { signature, id: 'lost-write-or-stale-read' };
  expect([stale, tie].map((found) => candidateTest(tie, [tie])(signature, [found]))).toEqual([
    false,
    true,
  ]);
});

it('only the first finding must stay the first', () => {
  const panic = { signature: 'panic/boom' };
  expect(candidateTest(stale, [stale])(panic.signature, [panic, stale])).toBe(false);
  expect(candidateTest(stale, [panic, stale])(panic.signature, [panic, stale])).toBe(true);
  expect(candidateTest(stale, [panic, stale])(panic.signature, [panic])).toBe(false);
});

it('an unclassified anomaly does not shrink to the stale read beside it', () => {
  const isSame = candidateTest({ signature }, [stale, { signature }]);
  expect(isSame(signature, [stale])).toBe(false);
  expect(isSame(signature, [stale, { signature }])).toBe(true);
});

it.each([
  ['an unclassified anomaly', { signature }],
  ['a tie', { signature, id: 'lost-write-or-stale-read' }],
])('takes %s itself as its counterpart, not an earlier finding that fits it', (_, wanted) => {
  expect(closestTo(wanted, [stale, wanted], 'tied')).toBe(wanted);
});
