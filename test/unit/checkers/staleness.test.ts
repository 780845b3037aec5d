// The checker of reads that may be behind: by hand, and small histories against the definition: of
// all orders in which writes can have taken effect, that which suits the reader best counts.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stalenessChecker } from '../../../checkers/staleness.ts';
import type { Json } from '../../../src/base/json.ts';
import type { History } from '../../../src/history/types.ts';
import { agree, budget, type Done, operations, taking } from './small-histories.ts';

/** Every write has a value of its own, and a read returns one of them or null. */
const histories = operations(
  taking('write', fc.constant(null)),
  taking('read', fc.integer({ min: 0, max: 3 })),
).map(({ history, done }) => {
  const began = done.filter(({ f }) => f === 'write').sort((a, b) => a.begin - b.begin);
  const valueFor = (f: string, begin: number, value: Json): Json =>
    f === 'read' ? value || null : began.findIndex((one) => one.begin === begin) + 1;
  const begins = new Map(done.flatMap(({ begin, end }) => [begin, end].map((at) => [at, begin])));
  return {
    history: history.map((op): History[number] => {
      const begin = begins.get(op.index) ?? op.index;
      if (op.f === 'read' && op.type !== 'ok') return { ...op, value: null };
      return { ...op, value: valueFor(op.f, begin, op.value ?? null) };
    }),
    done: done.map((one) => ({ ...one, value: valueFor(one.f, one.begin, one.value) })),
  };
});

/** All orders of these that real time allows: none comes before one that was over when it began. */
function ordersOf(items: readonly Done[]): readonly (readonly Done[])[] {
  if (items.length === 0) return [[]];
  return items
    .filter((first) => items.every((other) => lastOf(other) > first.begin))
    .flatMap((first) =>
      ordersOf(items.filter((other) => other !== first)).map((rest) => [first, ...rest]),
    );
}

/** Nobody knows when it took effect where nobody saw its end. */
const lastOf = ({ type, end }: Done): number => (type === 'ok' ? end : Number.POSITIVE_INFINITY);

/** How far a read is behind in one order: in events, and in versions. Null: that cannot be. */
function lagIn(order: readonly Done[], read: Done): readonly [number, number] | null {
  const seen = order.findIndex(({ f, value }) => f === 'write' && value === read.value);
  const place = order.indexOf(read);
  if (place < seen || (read.value !== null && seen < 0)) return null;
  const later = order.slice(seen + 1).filter(({ f }) => f === 'write');
  // Whatever replaced it did so before that and all after it were over.
  const replaced = Math.min(...later.map(lastOf));
  return [read.begin - replaced, order.slice(seen + 1, place).length];
}

function isBehind(done: readonly Done[], events: number, versions: number): boolean | 'unknown' {
  const reads = done.filter(({ f, type }) => f === 'read' && type === 'ok');
  if (reads.length === 0) return 'unknown';
  const writes = done.filter(({ f, type }) => f === 'write' && type !== 'fail');
  return reads.some((read) => {
    const all = ordersOf([...writes, read]).flatMap((order) => {
      const lag = lagIn(order, read);
      return lag === null ? [] : [lag];
    });
    return !all.some(([ago]) => ago <= events) || !all.some(([, n]) => n <= versions);
  });
}

describe('staleness', () => {
  it.each([
    [2.5, Number.POSITIVE_INFINITY],
    [Number.POSITIVE_INFINITY, 1],
    [0.5, 0],
  ])('of %s ms and %s versions is what the definition says', async (ms, versions) => {
    const checker = stalenessChecker({ maxStaleness: ms, maxVersionsBehind: versions });
    await agree(checker, histories, (done) => isBehind(done, ms, versions));
  });

  it('says by how much', async () => {
    const at = (ms: number, type: 'invoke' | 'ok', f: string, value: Json): History[number] => ({
      ...{ index: ms, time: ms * 1e6, process: 0, key: 'k', type, f, value },
    });
    const history = [
      ...[at(0, 'invoke', 'write', 1), at(1, 'ok', 'write', 1)],
      ...[at(2, 'invoke', 'write', 2), at(3, 'ok', 'write', 2)],
      ...[at(50, 'invoke', 'read', null), at(51, 'ok', 'read', 1)],
    ];
    const judged = (maxStaleness: number) =>
      stalenessChecker({ maxStaleness }).check(history, budget);
    expect(await judged(47)).toMatchObject({
      verdict: 'valid',
      statistics: { 'staleness-ms': 47 },
    });
    expect(await judged(46)).toMatchObject({ anomalies: [{ kind: 'too-stale', ops: [3, 51] }] });
  });
});
