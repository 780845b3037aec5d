// The diagnosis of counters. Amounts are not unique, so a history often fits several hypotheses.

import { expect, it } from 'vitest';
import { counterChecker } from '../../../../checkers/counter.ts';
import { hypothesesOf } from '../../../../checkers/diagnosis/hypotheses.ts';
import { finalCountChecker } from '../../../../checkers/final-count.ts';
import { scaled } from '../../../support/tiers.ts';
import {
  BUGS,
  type DataType,
  idsOf,
  replicatedHistory,
  type Step,
  sequence,
} from './replicated-histories.ts';

const counter: DataType = {
  argument: (random) => 1 + random.int(5),
  result: (applied) => applied.reduce((sum, amount) => sum + amount, 0),
};

it.each(BUGS)('names %s, alone or among others that fit', async (bug) => {
  const ids: string[] = [];
  for (let seed = 1; seed <= scaled(200); seed++)
    ids.push(...(await idsOf(counterChecker, replicatedHistory(counter, [bug], seed))));
  expect(ids.filter((id) => !hypothesesOf(id).includes(bug))).toEqual([]);
  // An acknowledged addition nearly always has the same amount as the refused one.
  const usual = bug === 'refused-write-applied' ? `${bug}-or-write-applied-twice` : bug;
  expect(ids.filter((id) => id === usual).length).toBeGreaterThan(ids.length / 2);
});

it.each([20, 24, 61, 73, 77, 80, 96])(
  'a repeat does not make a loss look stale (seed %i)',
  async (seed) => {
    const history = replicatedHistory(counter, ['lost-write', 'write-applied-twice'], seed);
    const ids = await idsOf(counterChecker, history);
    expect(ids).not.toContain('stale-read');
    expect(ids.flatMap(hypothesesOf)).toContain('lost-write');
  },
);

const reads = (...values: readonly number[]): Step[] => values.map((value) => ['read', value]);
const onEachNode = (...values: readonly number[]): Step[] =>
  values.map((value, at) => ['read', value, `n${at + 1}`]);

it.each<[string, Step[], string[]]>([
  ['one low read at the end', reads(2), ['lost-write-or-stale-read']],
  ['a stale read, then a loss', reads(2, 7, 5, 5), ['lost-write', 'stale-read']],
  ['a loss, then a stale read', reads(5, 0, 5), ['lost-write', 'stale-read']],
  ['a repeat, then a loss', reads(12, 12, 10, 10), ['lost-write', 'write-applied-twice']],
  ['a refused amount', [['add', 3, 'n1', 'fail'], ...reads(10, 10)], ['refused-write-applied']],
  [
    'a stale read and a negative count',
    reads(2, -1, 7),
    ['stale-read', 'unclassified wrong-count'],
  ],
  ['a surplus that no additions give', reads(8, 8), ['unclassified wrong-count']],
  ['a low count that no additions give', reads(3, 7), ['unclassified wrong-count']],
  [
    'one high count',
    [...reads(9), ['add', 2, 'n2', 'info'], ...reads(7, 7)],
    ['unclassified wrong-count'],
  ],
  ['a decrement', [['add', -2], ...reads(3, 3)], ['lost-write-or-write-applied-twice']],
])('after adding 2 and 5: %s', async (_, steps, ids) => {
  expect(await idsOf(counterChecker, sequence(['add', 2], ['add', 5], ...steps))).toEqual(ids);
});

it.each([
  [[7, 7, 5], ['diverged-nodes']],
  [[2, 5, 0], ['diverged-nodes']],
  [[5, 5, 5], ['lost-write']],
  [[9, 9, 9], ['write-applied-twice']],
  [
    [9, 9, 2],
    ['diverged-nodes', 'write-applied-twice'],
  ],
  [[8, 8, 8], ['unclassified wrong-count']],
])('final counts of %j after adding 2 and 5 give %j', async (values, ids) => {
  const history = sequence(
    ['add', 2],
    ['add', 5],
    ...onEachNode(...values),
    ...onEachNode(...values),
  );
  expect(await idsOf(finalCountChecker, history)).toEqual(ids);
});
