// The check between two scenarios must not report what the rest of the run can resolve.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { prefixShowsViolation } from '../../../src/run/stages/known-violation.ts';
import { workloads } from '../../../workloads/index.ts';

const call = (node, f, value) =>
  ['invoke', 'ok'].map((type) => ({
    ...{ type, process: node, node: `n${node}`, f, key: 'k' },
    value: f === 'read' && type === 'invoke' ? null : value,
  }));
const read = (node, value) => call(node, 'read', value);
const added = [call(1, 'add', 1), call(1, 'add', 2)];
const heal = { type: 'info', process: 'nemesis', f: 'heal', value: null };
const [openWrite] = call(1, 'write', 1);

it.each([
  ['register', 'a stale read', [call(1, 'write', 1), read(2, null)], 'yes'],
  ['register', 'a read of a write in progress', [openWrite, read(2, 1)], 'no'],
  ['queue', 'a message before the drain', [call(1, 'enqueue', 1)], 'no'],
  ['set', 'an element that no node returns', [...added, read(1, [2]), read(2, [2])], 'yes'],
  ['set', 'an element that one node returns', [...added, read(1, [1, 2]), read(2, [2])], 'no'],
  [
    'set',
    'a node that was not read again',
    [...added, read(1, [1, 2]), heal, read(2, [2])],
    'maybe',
  ],
  ['set', 'a partial read during a fault', [...added, read(1, [2]), heal], 'no'],
  ['set', 'replicas that all lag', [...added, read(1, [1]), read(2, [])], 'no'],
  ['set', 'an element that was never added', [...added, read(1, [1, 2, 3])], 'yes'],
])('%s: %s', async (workload, _, calls, expected) => {
  const history = calls.flat().map((op, index) => ({ ...op, index, time: index }));
  const work = workloads
    .find(({ name }) => name === workload)
    .create({ random: createRandom(1), keys: 1, concurrency: 2, operationsPerKeyMax: 200 });
  expect(await prefixShowsViolation(history, work, () => 0)).toBe(expected);
});
