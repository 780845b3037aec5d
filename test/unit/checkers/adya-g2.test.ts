import { describe, expect, it } from 'vitest';
import { adyaG2Checker } from '../../../checkers/adya-g2.ts';
import type { Json } from '../../../src/base/json.ts';
import type { Op, OpType } from '../../../src/history/types.ts';

/** How an insert ended, its value, and its key where the value does not hold it. */
type Insert = readonly [type: OpType, value: Json, key?: string];

/** Inserts that begin together and end in this order. */
function inserts(done: readonly Insert[]): Op[] {
  const event = (type: OpType, place: number, index: number): Op => {
    const [, value, key] = done[place] as Insert;
    const where = key === undefined ? {} : { key };
    return { index, time: index, type, process: place, f: 'insert', value, ...where };
  };
  return [
    ...done.map((_, place) => event('invoke', place, place)),
    ...done.map(([type], place) => event(type, place, done.length + place)),
  ];
}

const budget = { timeMsMax: 1_000, memoryBytesMax: 1e9, now: () => 0 };
const judged = (...done: readonly Insert[]) => adyaG2Checker.check(inserts(done), budget);

describe('Adya’s G2 with predicates', () => {
  it('is not shown where one of two inserts of a key succeeds', async () => {
    const done: readonly Insert[] = [
      ['ok', [7, [1, null]]],
      ['fail', [7, [null, 2]]],
      ['ok', [8, [null, 3]]],
      ['info', [8, [4, null]]],
    ];
    expect(await judged(...done)).toMatchObject({
      verdict: 'valid',
      statistics: { 'key-count': 2, 'illegal-count': 0 },
    });
  });

  it.each<[string, readonly Insert[]]>([
    [
      'with the key in the value',
      [
        ['ok', [7, [1, null]]],
        ['ok', [7, [null, 2]]],
      ],
    ],
    [
      'with a key of their own',
      [
        ['ok', [1, null], 'x'],
        ['ok', [null, 2], 'x'],
      ],
    ],
  ])('is shown where both succeed, %s', async (_how, done) => {
    expect(await judged(...done)).toMatchObject({
      verdict: 'invalid',
      anomalies: [{ kind: 'G2', ops: [2, 3] }],
    });
  });
});
