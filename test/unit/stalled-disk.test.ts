// A node may exit on a stalled disk, but the stall excuses no later crash.

import { expect, it } from 'vitest';
import { NodeHealth } from '../../src/faults/node-health.ts';

const SECOND = 1e9;

function stalled(mayExit) {
  const health = new NodeHealth(true);
  health.noteDisk({ syncDelayMs: 2_000, ...(mayExit && { mayExit }) }, 0);
  return health;
}

it('excuses an exit until the last delayed sync has returned', () => {
  const health = stalled(true);
  expect(health.mayCrash(60 * SECOND)).toBe(true);
  health.noteDisk({}, 60 * SECOND);
  expect([61, 63].map((time) => health.mayCrash(time * SECOND))).toEqual([true, false]);
});

it('does not excuse an incarnation that started after the stall', () => {
  const health = stalled(true);
  health.noteDisk({}, SECOND);
  health.noteRestart();
  expect(health.mayCrash(SECOND)).toBe(false);
});

it('does not excuse an exit on a disk that is only slow', () => {
  expect(stalled(false).mayCrash(SECOND)).toBe(false);
});
