// Small random histories of sessions, in which every read shows some version that there is.

import * as fc from 'fast-check';
import type { Json } from '../../../../src/base/json.ts';
import type { History, Op } from '../../../../src/history/types.ts';

const mop = fc.record({
  writes: fc.boolean(),
  key: fc.constantFrom('x', 'x', 'y'),
  /** Of a read: how many versions back from the newest one that was there, or one yet to come. */
  back: fc.constantFrom(0, 0, 0, 0, 1, 1, 2, 3, -1),
});
const txn = fc.record({
  session: fc.integer({ min: 0, max: 2 }),
  isIndeterminate: fc.constantFrom(false, false, false, false, false, true),
  mops: fc.array(mop, { minLength: 1, maxLength: 4 }),
});

/** Up to five transactions of three sessions on two registers. */
export const sessionHistories: fc.Arbitrary<History> = fc
  .array(txn, { minLength: 2, maxLength: 5 })
  .map((txns) => {
    // Versions in the order of the history; a transaction leaves its last write.
    const versions = { x: [null] as Json[], y: [null] as Json[] };
    let next = 0;
    const values = txns.map(({ mops }) => mops.map(() => (next += 1)));
    const left = txns.map(({ mops }, t) => (key: 'x' | 'y') => {
      const last = mops.findLastIndex((one) => one.writes && one.key === key);
      return last < 0 ? [] : [values[t]![last]!];
    });
    return txns.map(({ session, isIndeterminate, mops }, t): Op => {
      const own: Record<string, Json> = {};
      const value = mops.map((one, i): Json => {
        const key = one.key as 'x' | 'y';
        if (one.writes) {
          own[key] = values[t]![i]!;
          return ['w', key, own[key]];
        }
        if (own[key] !== undefined && one.back < 2) return ['r', key, own[key]];
        const known = versions[key];
        const later = txns.slice(t + 1).flatMap((_, j) => left[t + 1 + j]!(key));
        if (one.back < 0) return ['r', key, later[0] ?? known.at(-1)!];
        return ['r', key, known[Math.max(0, known.length - 1 - one.back)]!];
      });
      for (const key of ['x', 'y'] as const) versions[key].push(...left[t]!(key));
      const type = isIndeterminate ? 'info' : 'ok';
      return { index: t, time: t, type, process: session, f: 'txn', value };
    });
  });
