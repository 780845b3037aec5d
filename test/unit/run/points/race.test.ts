// The operations of a standard workload that run while a call is held.

import { describe, expect, it } from 'vitest';
import { Race } from '../../../../src/run/points/calls/race.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

/** The workload repeats `ops`. Resolves to how many it performs during the hold. */
async function raceWith(held, ops) {
  const clock = createVirtualClock();
  const race = new Race();
  const notes = new Set();
  for (const op of ops)
    for (const type of ['invoke', 'ok']) race.op({ ...op, type, process: 0, time: 0 });
  race.op({ ...held, type: 'invoke', process: 0, time: 0 });
  let sent = 0;
  const next = async () => ({ ...ops[sent++ % ops.length], type: 'ok' });
  const live = { cluster: { clock }, clients: { timeoutMs: 2_000 } };
  await clock.runUntilSettled(race.run({ work: {}, now: 0, live, next }, {}, { notes }));
  return [sent, notes.size];
}

const read = (key) => ({ f: 'read', key });
const write = (key) => ({ f: 'write', key });
const txn = (...keys) => ({ f: 'txn', value: keys.map((key) => ['w', key, 1]) });
const transfer = (from, to) => ({ f: 'transfer', value: { from, to } });

describe('a race', () => {
  it.each([
    [write('a'), [write('b'), read('a'), read('b'), write('a'), read('c')], 4],
    [txn('a', 'b'), [txn('c'), txn('a', 'c'), txn('b'), txn('d')], 3],
    [transfer(0, 1), [{ f: 'read' }, transfer(2, 3), transfer(1, 2), transfer(3, 0)], 4],
  ])('continues until the keys of %j were used in every way', async (held, ops, sent) => {
    expect(await raceWith(held, ops)).toEqual([sent, 0]);
  });

  it('ends with a note if the key is no longer in use', async () => {
    expect(await raceWith(write('retired'), [write('a')])).toEqual([200, 1]);
  });
});
