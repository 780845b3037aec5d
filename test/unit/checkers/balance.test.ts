// The checker of requests that are spread: who was drained against the definition, with every
// moment at which a change can have taken effect; and what balancers tell by hand.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { balanceChecker } from '../../../checkers/balance.ts';
import type { JsonObject } from '../../../src/base/json.ts';
import type { Op } from '../../../src/history/types.ts';
import { agree, budget, type Done, ok, operations } from './small-histories.ts';

const node = fc.constantFrom('a', 'b');
const histories = operations(
  node.map((by) => ({ f: 'request', argument: 1, value: { value: 1, by } })),
  node.map((name) => ({ f: 'drain', argument: 1, value: name })),
  node.map((name) => ({ f: 'restore', argument: 1, value: name })),
);

/**
 * When a change can have taken effect: between two events before or after another one. The last
 * moments stand for never.
 */
function momentsOf({ begin, end, type }: Done, length: number): readonly number[] {
  const last = type === 'ok' ? end : length + 1;
  const events = Array.from({ length: last - begin }, (_, place) => begin + place);
  return events.flatMap((event) => [event + 0.3, event + 0.6]);
}

/** Whether it was out all the time that the request took, whenever changes took effect. */
function wasOut(request: Done, changes: readonly Done[], length: number): boolean {
  const choose = (rest: readonly Done[], chosen: readonly [number, string][]): boolean => {
    const [first, ...others] = rest;
    if (first !== undefined) {
      return momentsOf(first, length).every((at) => choose(others, [...chosen, [at, first.f]]));
    }
    const inOrder = [...chosen].sort(([one], [other]) => one - other);
    const before = inOrder.filter(([at]) => at < request.begin).at(-1)?.[1] ?? 'restore';
    const during = inOrder.filter(([at]) => at > request.begin && at < request.end);
    return before === 'drain' && during.every(([, f]) => f === 'drain');
  };
  return choose(changes, []);
}

const life = (over: JsonObject): JsonObject => {
  return { life: 'n1', requests: 100, retries: 0, percent: 20, reserve: 10, ...over };
};

async function judged(...tallies: readonly JsonObject[]): Promise<string> {
  const asked = [{ f: 'request', value: { value: null, by: 'a' } }];
  const steps = [...asked, ...tallies.map((value) => ({ f: 'tally', value }))];
  const history = steps.flatMap(({ f, value }, turn): Op[] => [
    { process: 0, f, type: 'invoke', value: null, index: 2 * turn, time: 2 * turn },
    { process: 0, f, type: 'ok', value, index: 2 * turn + 1, time: 2 * turn + 1 },
  ]);
  const result = await balanceChecker.check(history, budget);
  return result.verdict === 'invalid' ? (result.anomalies[0]?.kind ?? '') : result.verdict;
}

describe('balance', () => {
  it('a node that is drained is one that nothing can have let in again', async () => {
    await agree(balanceChecker, histories, (done) => {
      const length = 1 + Math.max(...done.map(({ end }) => end));
      const requests = done.filter(ok('request'));
      const isWrong = requests.some((request) => {
        const { by } = request.value as { by: string };
        // Who was not told which node it was may mean any.
        const changes = done.filter(
          ({ f, type, value }) =>
            (f === 'drain' && type === 'ok' && value === by) ||
            (f === 'restore' && (type === 'info' || (type === 'ok' && value === by))),
        );
        return wasOut(request, changes, length);
      });
      return isWrong || (requests.length > 0 ? false : 'unknown');
    });
  });

  it.each<readonly [string, readonly JsonObject[]]>([
    ['valid', [life({ retries: 30 })]],
    ['retry-storm', [life({ retries: 31 })]],
    ['retry-storm', [life({}), life({ requests: 110, retries: 13 })]],
    ['valid', [life({}), life({ life: 'n1 again', requests: 10, retries: 12 })]],
    ['valid', [life({ fairness: 'exact', sharesSinceChange: { a: [3, 2.1], b: [1, 1.9] } })]],
    ['uneven', [life({ fairness: 'exact', sharesSinceChange: { a: [4, 2.5], b: [1, 2.5] } })]],
    ['valid', [life({ fairness: 'drawn', shares: { a: [600, 500], b: [400, 500] } })]],
    ['uneven', [life({ fairness: 'drawn', shares: { a: [650, 500], b: [350, 500] } })]],
    ['never-ended', [life({ open: { a: 0, b: 1 } })]],
    ['valid', [life({ open: { a: 0, b: 1 } }), life({ open: { a: 0, b: 0 } })]],
  ])('%s', async (kind, tallies) => {
    expect(await judged(...tallies)).toBe(kind);
  });
});
