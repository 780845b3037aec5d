// What a lock answers beside yes: each refusal is a claim that may be wrong.

import { describe, expect, test } from 'vitest';
import { lockAnswersChecker } from '../../../../checkers/lock-answers.ts';
import { acquire, type Done, holder, kinds, step } from './histories.ts';

const REFUSED = { type: 'fail', code: 'notHolder' } as const;
const held = acquire(1, 'a', [0, 1], 1);
const judged = (...operations: readonly Done[]) => kinds(lockAnswersChecker, operations);

describe('who holds a lock is not refused it', () => {
  test.each(['release', 'extend'] as const)('%s while the lease runs', async (f) => {
    expect(await judged(held, step(1, f, 'a', [2, 3], REFUSED))).toEqual(['refused-to-holder']);
  });

  test('after the lease may have ended', async () => {
    expect(await judged(held, step(1, 'release', 'a', [9, 11], REFUSED))).toBe('valid');
    const extended = step(1, 'extend', 'a', [5, 6]);
    const refused = step(1, 'release', 'a', [9, 11], REFUSED);
    expect(await judged(held, extended, refused)).toEqual(['refused-to-holder']);
  });

  test('after a release of which nobody knows', async () => {
    const lost = step(1, 'release', 'a', [2, 3], { type: 'info' });
    expect(await judged(held, lost, step(2, 'release', 'a', [4, 5], REFUSED))).toBe('valid');
  });

  test('what failed for another reason says nothing of the lock', async () => {
    const failed = step(1, 'release', 'a', [2, 3], { type: 'fail', code: 'timeout' });
    expect(await judged(held, failed)).toBe('valid');
  });
});

describe('nobody is refused a lock that is free', () => {
  const refused: Done = { ...acquire(2, 'b', [4, 5], 0, { type: 'fail' }), code: 'lockHeld' };
  const released = step(1, 'release', 'a', [2, 3]);

  test('which nobody ever held, or the last to hold it has given back', async () => {
    expect(await judged(refused)).toEqual(['refused-though-free']);
    expect(await judged(held, released, refused)).toEqual(['refused-though-free']);
  });

  test('which somebody holds, may hold, or may just have given back', async () => {
    expect(await judged(held, refused)).toBe('valid');
    expect(await judged(held, step(1, 'release', 'a', [2, 4]), refused)).toBe('valid');
    const unknown = acquire(3, 'c', [0, 2], 0, { type: 'info' });
    expect(await judged(unknown, held, released, refused)).toBe('valid');
  });

  test('which somebody may have got at the very moment of the refusal', async () => {
    expect(await judged(refused, acquire(3, 'c', [5, 5], 1))).toBe('valid');
    expect(await judged(refused, acquire(3, 'c', [6, 6], 1))).toEqual(['refused-though-free']);
  });

  test('whose former holders had lost it by the time that the last one got it', async () => {
    const before = acquire(3, 'c', [-20, -19], 0);
    expect(await judged(before, held, released, refused)).toEqual(['refused-though-free']);
  });
});

test('a grant has one token, whoever is told of it', async () => {
  const extended = step(1, 'extend', 'a', [2, 3], { token: 1 });
  expect(await judged(held, extended, holder(2, [4, 5], 'a'))).toBe('valid');
  expect(await judged(held, step(1, 'extend', 'a', [2, 3], { token: 2 }))).toEqual(['other-token']);
  const under2 = acquire(1, 'a', [0, 1], 2);
  expect(await judged(under2, holder(2, [2, 3], 'a'))).toEqual(['other-token']);
});

test('many anomalies of one kind do not displace another kind', async () => {
  const refusals = Array.from({ length: 11 }, (_, index) =>
    step(1, 'extend', 'a', [2 + index / 2, 2.25 + index / 2], REFUSED),
  );
  const otherToken = step(1, 'extend', 'a', [8, 8.5], { token: 2 });
  expect(await judged(held, ...refusals, otherToken)).toContain('other-token');
});
