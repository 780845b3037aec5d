// Checkers of queues and of watches against all explanations that there are.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { deliveryChecker } from '../../../checkers/delivery.ts';
import { fifoChecker } from '../../../checkers/fifo.ts';
import { linearizable } from '../../../checkers/linearizable/checker.ts';
import { fifoQueue } from '../../../checkers/linearizable/models/queue.ts';
import { watchChecker } from '../../../checkers/watch.ts';
import type { Json, JsonObject } from '../../../src/base/json.ts';
import { scaled } from '../../support/tiers.ts';
import {
  agree,
  budget,
  type Done,
  giving,
  ok,
  operations,
  small,
  taking,
} from './small-histories.ts';

const element = fc.oneof(small, fc.constant(null));

/** Whether no two operations of this kind have the same argument. */
function areUnique(done: readonly Done[], f: string): boolean {
  const all = done.flatMap((one) => (one.f === f ? [one.argument] : []));
  return new Set(all).size === all.length;
}

describe('queues', () => {
  const histories = operations(giving('enqueue'), taking('dequeue', element)).filter(({ done }) =>
    areUnique(done, 'enqueue'),
  );

  /** Whether each dequeue can be given an element that was there for it, until none is missed. */
  function canExplain(dequeues: readonly Done[], left: readonly Done[], isMissed: Test): boolean {
    const [first, ...others] = dequeues;
    if (first === undefined) return !left.some(isMissed);
    const without = (taken: Done) => left.filter((one) => one !== taken);
    if (first.type === 'ok') {
      const source = left.find(({ argument }) => argument === first.value);
      if (source === undefined || source.begin > first.end) return false;
      return canExplain(others, without(source), isMissed);
    }
    if (canExplain(others, left, isMissed)) return true;
    return left.some((one) => canExplain(others, without(one), isMissed));
  }
  type Test = (enqueue: Done) => boolean;

  test('delivery: every element that is gone was taken once', async () => {
    await agree(deliveryChecker, histories, (done) => {
      const dequeues = done.filter(({ f, type }) => f === 'dequeue' && type !== 'fail');
      const last = dequeues.filter(ok('dequeue')).sort((a, b) => b.begin - a.begin)[0];
      const kept = done.filter(({ f, type }) => f === 'enqueue' && type !== 'fail');
      const takers = dequeues.filter(({ type, value }) => type === 'info' || value !== null);
      const isGone = (one: Done) =>
        one.type === 'ok' && last?.value === null && one.end < last.begin;
      if (!canExplain(takers, kept, isGone)) return true;
      const wasTaken = ({ argument }: Done) =>
        takers.some((one) => ok('dequeue')(one) && one.value === argument);
      const isLeft = (one: Done) => one.type === 'ok' && !isGone(one) && !wasTaken(one);
      return kept.some(isLeft) ? 'unknown' : false;
    });
  });

  test('fifo: as the linearizability checker has it, who tries every way', async () => {
    const direct = linearizable({ model: fifoQueue(), allowEmpty: true });
    const seen = new Set<string>();
    await fc.assert(
      fc.property(histories, async ({ history }) => {
        // Drained in the end, as the workload does it.
        const index = history.length;
        const drain = { process: 9, f: 'dequeue', time: index * 1e6 };
        const whole = [
          ...history,
          { ...drain, index, type: 'invoke' as const },
          { ...drain, index: index + 1, type: 'ok' as const, value: null },
        ];
        const expected = await direct.check(whole, budget);
        const { verdict } = await fifoChecker.check(whole, budget);
        seen.add(verdict);
        expect(verdict).toBe(expected.verdict);
      }),
      { numRuns: scaled(3000) },
    );
    expect(seen).toEqual(new Set(['valid', 'invalid']));
  });
});

describe('watch', () => {
  /** Places are how many events came before; right answers and wrong ones. */
  const answer = fc
    .record({
      place: fc.constantFrom(null, null, 1, 2),
      events: fc.oneof(
        fc.constantFrom([1], [1, 2], [2, 1], [2], [1, 2, 3], [3], [2, 3], [1, 3]),
        fc.array(small, { maxLength: 2 }),
      ),
    })
    .map(({ place, events }) => ({
      f: 'watch',
      argument: place,
      value: { events, next: (place ?? 0) + events.length },
    }));
  const written = fc.constantFrom(1, 1, 2, 2, 3);
  const histories = operations(giving('write', written), answer).filter(
    ({ done }) => areUnique(done, 'write') && done.every((one) => beginsWhereOneEnded(one, done)),
  );

  function beginsWhereOneEnded({ f, argument, end }: Done, done: readonly Done[]): boolean {
    if (f !== 'watch' || argument === null) return true;
    return done.some((one) => ok('watch')(one) && one.end < end && placeAfter(one) === argument);
  }

  const placeAfter = ({ value }: Done) => (value as JsonObject)['next'];
  const eventsOf = ({ value }: Done) => (value as JsonObject)['events'] as readonly Json[];

  /** All orders of some of these writes, with all that succeeded. */
  function* orders(writes: readonly Done[]): Iterable<readonly Done[]> {
    if (!writes.some(({ type }) => type === 'ok')) yield [];
    for (const first of writes) {
      const others = writes.filter((one) => one !== first);
      // Whoever was over before this one began comes before it.
      if (others.some((one) => one.type === 'ok' && one.end < first.begin)) continue;
      for (const rest of orders(others)) yield [first, ...rest];
    }
  }

  test('one order of the writes explains all answers', async () => {
    await agree(watchChecker, histories, (done) => {
      const answers = done.filter(ok('watch'));
      const writes = done.filter(({ f, type }) => f === 'write' && type !== 'fail');
      const explains = (order: readonly Done[]) =>
        answers.every((one) => {
          const start = Number(one.argument ?? 0);
          return eventsOf(one).every((event, turn) => {
            const write = order[start + turn];
            return write?.argument === event && write.begin < one.end;
          });
        });
      if (![...orders(writes)].some(explains)) return true;
      return answers.some((one) => eventsOf(one).length > 0) ? false : 'unknown';
    });
  });
});
