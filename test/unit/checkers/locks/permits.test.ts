// More holders than permits: stories, and the checker against a look at every moment.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { permitsChecker } from '../../../../checkers/permits.ts';
import { scaled } from '../../../support/tiers.ts';
import { acquire, type Done, judge, kinds, LEASE_MS, randomLocks, step } from './histories.ts';

const WRONG = ['too-many-holders'];

/** The same request of a semaphore with so many permits, which tells of no lease. */
function of(permits: number, done: Done): Done {
  const { output: _, ...rest } = done;
  return { ...rest, input: { ...(done.input as object), permits }, output: {} };
}

describe('a permit', () => {
  const held = (process: number, owner: string, [from, until]: readonly [number, number]) => [
    of(2, acquire(process, owner, [from - 1, from], 1)),
    step(process, 'release', owner, [until, until + 1]),
  ];

  test('is held from when its owner is told until it gives it back', async () => {
    const two = [...held(1, 'a', [2, 6]), ...held(2, 'b', [3, 9])];
    expect(await kinds(permitsChecker, [...two, ...held(3, 'c', [5, 8])])).toEqual(WRONG);
    expect(await kinds(permitsChecker, [...two, ...held(3, 'c', [6, 8])])).toBe('valid');
  });

  test('is not known to be held by somebody who was not heard of any more', async () => {
    const silent = of(1, acquire(1, 'a', [0, 1], 1));
    expect(await kinds(permitsChecker, [silent])).toBe('unknown');
    const history = [silent, ...held(2, 'b', [3, 9])];
    expect(await kinds(permitsChecker, history)).toBe('valid');
  });

  test('of too many holders all are named, and for how long', async () => {
    const all = [held(1, 'a', [2, 6]), held(2, 'b', [3, 9]), held(3, 'c', [5, 8])].flat();
    expect(await judge(permitsChecker, all)).toMatchObject({
      anomalies: [
        {
          summary: '3 clients held a permit of l at once (the limit is 2): a, b, c, for 1.000 ms.',
        },
      ],
      statistics: { holds: 3, 'most-at-once': 3 },
    });
  });
});

test('agrees with a look at every moment', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 1e9 }), async (seed) => {
      const all = randomLocks(seed);
      const { verdict } = await judge(permitsChecker, all);
      const isHeldAt = (moment: number) => (asked: Done) => {
        if (asked.f !== 'acquire' || asked.type !== 'ok') return false;
        const mine = all.filter(({ process }) => process === asked.process);
        const extended = mine.filter(({ f, type }) => f === 'extend' && type === 'ok').at(-1);
        const release = mine.find(({ f }) => f === 'release');
        const lease = (extended ?? asked).from + LEASE_MS * 0.999;
        const end = release?.type === 'ok' ? release.from : Math.min(lease, release?.from ?? lease);
        return (asked.until as number) < moment && moment < end;
      };
      const moments = Array.from({ length: 800 }, (_, turn) => turn / 10 + 0.005);
      const most = Math.max(...moments.map((moment) => all.filter(isHeldAt(moment)).length));
      seen.add(verdict);
      expect(verdict).toBe(most === 0 ? 'unknown' : most === 1 ? 'valid' : 'invalid');
    }),
    { numRuns: scaled(1000) },
  );
  expect(seen).toEqual(new Set(['valid', 'invalid', 'unknown']));
});
