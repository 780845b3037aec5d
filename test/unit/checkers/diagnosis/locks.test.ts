// The diagnosis of locks, leases, semaphores and fenced stores.

import { expect, it } from 'vitest';
import type { Checker } from '../../../../checkers/checker.ts';
import { fencingChecker } from '../../../../checkers/fencing.ts';
import { leaseExclusionChecker } from '../../../../checkers/lease-exclusion.ts';
import { lockAnswersChecker } from '../../../../checkers/lock-answers.ts';
import { mutexChecker } from '../../../../checkers/mutex.ts';
import { permitsChecker } from '../../../../checkers/permits.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { scaled } from '../../../support/tiers.ts';
import { acquire, type Done, holder, judge, kinds, read, step, write } from '../locks/histories.ts';
import { idsOfResult, pairsOf } from './replicated-histories.ts';

const refused = { type: 'fail', code: 'precondition-failed' } as const;

/** The operations of two owners in turn, by the id that they must get. A lease lasts 10 ms. */
function episodes(a: string, b: string, token: number): Readonly<Record<string, readonly Done[]>> {
  const first = acquire(1, a, [0, 0], token);
  const release = step(1, 'release', a, [3, 3]);
  const second = [acquire(2, b, [5, 5], token + 1), step(2, 'release', b, [9, 9])];
  return {
    correct: [first, holder(3, [1, 4], a), release, ...second],
    'lost-grant': [first, ...second, step(1, 'extend', a, [7, 7], refused)],
    'non-holder-accepted': [first, step(3, 'release', `not ${a}`, [2, 2]), ...second],
    'token-regressed': [first, release, acquire(2, b, [5, 5], token)],
    'refused-acquire-applied': [acquire(1, a, [0, 0], token, refused), holder(3, [2, 2], a)],
    'stale-read': [first, release, ...second, holder(3, [7, 7], a)],
    'lost-grant-or-refused-release-applied': [first, { ...release, ...refused }, ...second],
    'lost-release-or-stale-read': [first, release, holder(3, [7, 7], a)],
  };
}

/** Plants the episodes among correct ones, with random latencies and requests that time out. */
function plant(ids: readonly string[], seed: number): readonly Done[] {
  const random = createRandom(seed);
  return random.shuffle([...ids, ...Array<string>(4).fill('correct')]).flatMap((id, turn) => {
    const token = 10 * (turn + 1);
    const rival = acquire(4, `c${turn}`, [random.int(9), 12], 0, {
      type: random.pick(['info', 'fail']),
    });
    return [...(episodes(`a${turn}`, `b${turn}`, token)[id] ?? []), rival].map((done) => ({
      ...done,
      ...(done.f === 'holder' && { output: { owner: `a${turn}`, token } }),
      process: token + done.process,
      from: 20 * turn + 1 + done.from - random.float(),
      until: 20 * turn + 1 + (done.until ?? 0) + random.float(),
    }));
  });
}

async function idsOf(checkers: readonly Checker[], operations: readonly Done[]): Promise<string[]> {
  const ids: string[] = [];
  for (const checker of checkers)
    ids.push(...(await idsOfResult(await judge(checker, operations))));
  return [...new Set(ids)].sort();
}

const BUGS = Object.keys(episodes('a', 'b', 1)).slice(1);
const PLANTED = [
  [],
  ...BUGS.map((id) => [id]),
  ...pairsOf(BUGS.filter((id) => !id.includes('-or-'))),
];

it.each(PLANTED.map((ids) => ({ ids })))(
  'all checkers together find exactly $ids',
  async ({ ids }) => {
    const checkers = [mutexChecker, fencingChecker, leaseExclusionChecker, lockAnswersChecker];
    for (let seed = 1; seed <= scaled(50); seed++)
      expect(await idsOf(checkers, plant(ids, seed))).toEqual(ids.toSorted());
  },
);

it.each<[string, Done[], string[]]>([
  [
    'free, and then released',
    [holder(2, [2, 3], null), step(1, 'release', 'a', [4, 5])],
    ['stale-read'],
  ],
  ['free, with nothing after', [holder(2, [2, 3], null)], ['lost-grant-or-stale-read']],
  [
    'free, and held by a stranger',
    [holder(2, [2, 3], null), step(1, 'release', 'a', [4, 5]), holder(2, [6, 7], 'x')],
    ['stale-read', 'unclassified mutual-exclusion'],
  ],
])('a held lock is reported as %s', async (_, operations, ids) => {
  expect(await idsOf([mutexChecker], [acquire(1, 'a', [0, 1], 1), ...operations])).toEqual(ids);
});

it('an extra permit may come from a repeated release only after a release', async () => {
  const crowd = [acquire(2, 'b', [4, 5], 2), acquire(3, 'c', [6, 7], 3)];
  const before = [acquire(1, 'a', [0, 1], 1), step(1, 'release', 'a', [2, 3])];
  expect(await idsOf([permitsChecker], crowd)).toEqual(['lost-grant']);
  expect(await idsOf([permitsChecker], [...before, ...crowd])).toEqual([
    'lost-grant-or-release-applied-twice',
  ]);
});

const outdated = [write(1, 2, 'x', [0, 1]), write(2, 1, 'y', [2, 3]), read(3, [4, 5], 1, 'y')];
const missed = [write(1, 3, 'z', [6, 7]), read(3, [8, 9], null)];

it.each<[string[], Done[]]>([
  [['outdated-token-accepted'], outdated],
  [['lost-write-or-stale-read'], missed],
  [['stale-read'], [...missed, read(3, [10, 11], 3, 'z')]],
  [
    ['lost-write', 'outdated-token-accepted'],
    [...outdated, ...missed, read(3, [10, 11], null)],
  ],
])('a fenced store shows %j', async (ids, operations) => {
  expect(await idsOf([fencingChecker], operations)).toEqual(ids);
});

it('a late read does not hide a late write of the same key', async () => {
  expect(await kinds(fencingChecker, [...outdated, ...missed])).toEqual([
    'lost-write',
    'older-token-accepted',
  ]);
});
