// The diagnosis of grow-only sets.

import { expect, it } from 'vitest';
import { convergenceChecker } from '../../../../checkers/convergence.ts';
import { takeClassifier } from '../../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults, diagnosisBudget } from '../../../../checkers/diagnosis/diagnose.ts';
import { independentKeys } from '../../../../checkers/independent.ts';
import { setChecker } from '../../../../checkers/set.ts';
import { setFullChecker } from '../../../../checkers/set-full.ts';
import { scaled } from '../../../support/tiers.ts';
import {
  BUGS,
  type DataType,
  idsOf,
  pairsOf,
  replicatedHistory,
  type Step,
  sequence,
} from './replicated-histories.ts';

const set: DataType = { argument: (_, step) => step, result: (applied) => applied };
const strict = setFullChecker({ linearizable: true });
const eventual = setFullChecker({ linearizable: false });

it.each([...BUGS.map((bug) => [bug]), ...pairsOf(BUGS)].map((bugs) => ({ bugs })))(
  'finds exactly $bugs',
  async ({ bugs }) => {
    for (let seed = 1; seed <= scaled(100); seed++)
      expect(await idsOf(strict, replicatedHistory(set, bugs, seed))).toEqual(bugs);
  },
);

it.each(['lost-write', 'diverged-nodes'] as const)('%s has one id in all checkers', async (bug) => {
  for (const checker of [setChecker, eventual, convergenceChecker])
    for (let seed = 1; seed <= scaled(50); seed++)
      expect(await idsOf(checker, replicatedHistory(set, [bug], seed))).toEqual([bug]);
});

it.each<[string, Step[], string[]]>([
  ['one read of an earlier state', [['read', []]], ['lost-write-or-stale-read']],
  [
    'one read with a later element',
    [
      ['add', 2],
      ['read', [2]],
    ],
    ['lost-write'],
  ],
  [
    'a stale read with an unwritten element',
    [
      ['read', [9]],
      ['read', [1]],
    ],
    ['stale-read', 'unclassified unexpected-element'],
  ],
  [
    'an element that is late, then lost',
    [
      ['read', []],
      ['read', [1]],
      ['read', []],
      ['read', []],
    ],
    ['lost-write', 'stale-read'],
  ],
  [
    'a refused element that disappears',
    [
      ['add', 2, 'n1', 'fail'],
      ['read', [1, 2]],
      ['read', [1]],
    ],
    ['refused-write-applied'],
  ],
  [
    'an element that was read before its refused add',
    [
      ['read', [1, 2]],
      ['add', 2, 'n1', 'fail'],
      ['read', [1, 2]],
    ],
    ['unclassified unexpected-element'],
  ],
  [
    'an element that was added twice',
    [
      ['add', 1],
      ['read', [1, 1]],
    ],
    ['unclassified duplicate-elements'],
  ],
])('%s', async (_, steps, ids) => {
  expect(await idsOf(strict, sequence(['add', 1], ...steps))).toEqual(ids);
});

it.each([
  [['a'], /first on n1 at [^ ]+\.$/],
  [['a', 'b', 'c'], /s\. In all, at least 3 acknowledged writes are missing\.$/],
])('counts the acknowledged elements that the keys %j lost', async (keys, summary) => {
  const steps: Step[] = [
    ['add', 1],
    ['add', 2, 'n2', 'info'],
    ['read', [1, 2]],
    ['add', 3],
    ['read', [3]],
    ['read', [3]],
  ];
  const history = sequence(...keys.flatMap(() => steps)).map((op, index) => ({
    ...op,
    key: keys[Math.floor(index / (2 * steps.length))],
  }));
  const limits = { timeMsMax: 1_000, memoryBytesMax: 1e9, now: () => 0 };
  const checked = await independentKeys(eventual).check(history, limits);
  expect((await diagnoseResults({ checked }, limits)).checked.diagnoses).toMatchObject([
    { id: 'lost-write', count: 2 * keys.length, summary: expect.stringMatching(summary) },
  ]);
});

it('does not take the last read of a former leader for its final state', async () => {
  const history = sequence(['add', 1], ['read', [1]], ['read', [], 'n2'], ['read', [], 'n2']).map(
    (op) => ({ ...op, key: 'k', time: op.time + (op.node === 'n2' ? 20e9 : 0) }),
  );
  expect(await idsOf(eventual, history)).toEqual(['lost-write']);
});

it.each([
  [undefined, 3_000, 0],
  [7_000, 0, 3_000],
])('with a budget of %s, classifies %i losses and leaves %i', async (events, classified, left) => {
  const adds = Array.from({ length: 3_000 }, (_, value): Step => ['add', value]);
  const limits = { timeMsMax: 1, memoryBytesMax: 1e9, now: () => 0 };
  const result = await eventual.check(sequence(...adds, ['read', []]), limits);
  const found = await takeClassifier(result)?.(diagnosisBudget(limits, events));
  expect([found?.occurrences.length, found?.rest.length]).toEqual([classified, left]);
});
