// Registers judged by other models than linearizability: a compare-and-set reads and writes.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import type { Op } from '../../../src/history/types.ts';
import { register } from '../../../workloads/register.ts';
import { budget } from '../checkers/small-histories.ts';

/** One after the other: `[process, f, value asked for, value returned]`. */
type Step = readonly [process: number, f: string, asked: Op['value'], returned?: Op['value']];

async function judged(consistency: string, steps: readonly Step[]) {
  const history = steps.flatMap(([process, f, asked = null, returned = asked], turn): Op[] => {
    const common = { process, f, key: 'k' };
    return [
      { ...common, type: 'invoke', value: asked, index: 2 * turn, time: 2 * turn },
      { ...common, type: 'ok', value: returned, index: 2 * turn + 1, time: 2 * turn + 1 },
    ];
  });
  const [checker] = register.create({
    ...{ random: createRandom(0), concurrency: 1, keys: 1, operationsPerKeyMax: 1 },
    ...{ systemOptions: {}, settings: { consistency: [consistency] } },
  }).checkers;
  return (await checker?.check(history, budget))?.verdict;
}

it('a stale read is sequential, and a session that goes back is not', async () => {
  const stale: readonly Step[] = [
    [0, 'write', 1],
    [0, 'cas', [1, 2]],
    [1, 'read', null, 1],
  ];
  const back: readonly Step[] = [...stale, [1, 'read', null, 2], [1, 'read', null, 1]];
  expect(await judged('linearizable-keys', stale)).toBe('invalid');
  expect(await judged('strong-session-serializable', stale)).toBe('valid');
  expect(await judged('strong-session-serializable', back)).toBe('invalid');
  expect(await judged('monotonic-reads', back)).toBe('invalid');
  expect(await judged('read-committed', back)).toBe('valid');
});
