import { expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { limit } from '../../../src/generator/limit.ts';
import { simulate } from '../../../src/generator/simulate.ts';
import { register } from '../../../workloads/register.ts';

const NODES = [
  [0, 2],
  [1, 3],
];

/** `alter` changes the store after the main phase, and may return a thread's response to a read. */
function confirm(alter = (_store) => undefined) {
  const work = register.create({
    ...{ random: createRandom(1), concurrency: 4, keys: 2, operationsPerKeyMax: 50 },
    ...{ systemOptions: {}, shape: { writeOnce: true } },
  });
  const store = new Map();
  let refuses = null;
  const answer = ({ f, key, value, process }) => {
    if (f === 'cas' || refuses?.(process)) return { type: 'fail', latencyNs: 0 };
    if (f === 'write') store.set(key, value);
    return { type: 'ok', value: store.get(key) ?? null, latencyNs: 0 };
  };
  const run = (generator) => simulate(generator, { concurrency: 4, answer });
  run(limit(300, work.generator));
  const usual = run(work.final()).map(({ key }) => key);
  const once = [...store.keys()].filter((key) => !usual.includes(key));
  refuses = alter(store, once);
  const ops = [];
  for (const generator of work.confirmWrites(NODES)) ops.push(...run(generator));
  return { once, ops: ops.filter(({ type }) => type !== 'invoke') };
}

const keysOn = (ops, threads) =>
  ops.filter(({ process }) => threads.includes(process)).map(({ key }) => key);

it('reads each key once on each node', () => {
  const { once, ops } = confirm();
  expect(once.length).toBeGreaterThan(15);
  for (const threads of NODES) expect(keysOn(ops, threads).sort()).toEqual(once.toSorted());
});

it('gives up on a node that refuses reads', () => {
  const { once, ops } = confirm(() => (process) => NODES[1].includes(process));
  expect(NODES.map((threads) => keysOn(ops, threads).length)).toEqual([once.length, 6]);
});

it('repeats the reads of only one lost key, on every client', () => {
  const { once, ops } = confirm(
    (store, keys) => void keys.slice(3).map((key) => store.delete(key)),
  );
  const repeated = ops.slice(2 * once.length);
  expect(new Set(repeated.map(({ key }) => key))).toEqual(new Set([once[3]]));
  expect([0, 1, 2, 3].map((thread) => keysOn(repeated, [thread]).length)).toEqual([20, 20, 20, 20]);
});

it('writes and reads a new key if all keys are lost', () => {
  const { ops } = confirm((store) => store.clear());
  expect(ops.slice(-2)).toMatchObject([
    { f: 'write', key: 'k0' },
    { f: 'read', key: 'k0', value: 1 },
  ]);
});
