// A sweep spends its budget on the most useful faults first, and keeps the trials that it has decided.

import { describe, expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { InterruptedError } from '../../../src/base/errors.ts';
import { classify } from '../../../src/run/points/calls/fault-classes.ts';
import { nextTarget } from '../../../src/run/points/footprints/order.ts';
import { RunLimit } from '../../../src/sweep/run-limit.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { suspecting, sweep, unknown } from './scripted-sweep.ts';

const keysOf = (ids) => ids.map((id) => `${id}:error`);

it('starts no optional level while a run that waits for a 5 s poll may return a core fault', async () => {
  const clock = createVirtualClock();
  const alike = { classes: { error: 'same' } };
  const runs = [];
  const sweeping = sweep({
    jobs: 4,
    clock,
    traits: { b: alike, c: alike },
    outcome: async (ids, { announce }) => {
      if (ids.length === 0 || runs.push(ids) > 1) return {};
      announce({ hasEnded: true });
      await sleep(clock, 5_000);
      return { explored: { hidden: ['a:error'] } };
    },
  });
  const { verdict } = await clock.runUntilSettled(sweeping);
  expect([verdict, runs]).toEqual(['valid', [['a', 'b'], ['a'], ['c']]]);
});

it("tries the writes of another action before an action's reads", () => {
  const [write, read, otherRead] = [
    { point: { action: 'pay' } },
    { point: { action: 'order' }, isMinor: true },
    { point: { action: 'pay' }, isMinor: true },
  ];
  expect(nextTarget([write, read, otherRead], 'order')).toBe(write);
  expect(nextTarget([read, otherRead], 'pay')).toBe(otherRead);
  expect(nextTarget([write, read], undefined, ['pay'])).toBe(read);
});

it.each([
  ['a transaction, before and after a write', { isInTransaction: true }, 2],
  ['no transaction, before and after a write', {}, 5],
  ['a cache', { protocol: 'redis' }, 10],
  ['a sweep with checks', { isInTransaction: true, mergesReads: false }, 10],
])('chooses among ten reads in %s', (_, traits, expected) => {
  const calls = [...'abcdeWfghij'].map((name) => ({ from: 'app', to: 'db', name }));
  const classes = calls.flatMap((call, index) => {
    const path = calls.slice(0, index);
    const placed = {
      ...{ boundary: 'read', protocol: 'postgresql', canFail: true, mergesReads: true, ...traits },
      point: { phase: 'action', action: 'pay', call, path },
      writes: path.filter(({ name }) => name === 'W'),
      transactional: traits.isInTransaction ? path : [],
    };
    return call.name === 'W' ? [] : classify(placed).classes.error;
  });
  expect(new Set(classes).size).toBe(expected);
});

it.each([
  [100, 2],
  [20_000, 1],
])(
  'after a rehearsal of %i ms, errors and late replies take %i runs',
  async (rehearsalMs, count) => {
    const learned = { background: [], heads: [], merged: [], lagsMs: {}, periodMs: 0, startMs: 0 };
    const { verdict, runs } = await sweep({
      hasFootprints: true,
      traits: { a: { effects: ['late-reply'] } },
      outcome: () => ({ explored: { learned: { ...learned, rehearsalMs } } }),
    });
    expect([verdict, runs.filter(({ faults }) => faults > 0).length]).toEqual(['valid', count]);
  },
);

describe('the decided trials of footprints', () => {
  it('are credited if their run is cut off, but need a final test before `valid`', async () => {
    const end = new AbortController();
    const stored = await sweep({
      hasFootprints: true,
      signal: end.signal,
      outcome: (ids, { announce }) => {
        if (ids.length === 0) return;
        announce({ decided: keysOf(ids) });
        end.abort();
        throw new InterruptedError({ message: 'interrupted' });
      },
    });
    expect(stored).toMatchObject({ verdict: 'unknown', a: 'passed', counts: { passed: 3 } });
    expect(stored.reasons).toContain('the final recovery was not checked after 3 passed faults');
    const tried = [];
    await sweep({ hasFootprints: true, stored, outcome: (ids) => void tried.push(...ids) });
    expect(tried).toEqual(['a', 'b', 'c']);
  });

  const unread = {
    verdict: 'unknown',
    doubts: [{ code: 'checker-undecided', check: 'footprints', text: 'unread' }],
  };
  it.each([
    ['another trial is undecided', unread, true, 1],
    ['the stack does not recover', unknown('down'), false, 2],
    ['refuted damage ends the run early', { suspicions: suspecting('c') }, false, 2],
  ])('if %s', async (_, failure, hasRecovered, trials) => {
    const tried = [];
    await sweep({
      hasFootprints: true,
      outcome: (ids) => {
        tried.push(...ids);
        return (
          ids.length === 3 && {
            ...failure,
            explored: { decided: keysOf(['a', 'b']), hasRecovered },
          }
        );
      },
    });
    expect(tried.filter((id) => id === 'a')).toHaveLength(trials);
  });

  it('get a further minute for their final test', async () => {
    const clock = createVirtualClock();
    const { signal } = new AbortController();
    const limit = new RunLimit({
      clock,
      hasFootprints: true,
      signal,
      interruption: signal,
      leftMs: () => 0,
    });
    limit.watch({}).faultInjected();
    await clock.runUntilSettled(sleep(clock, 90_000));
    expect(limit.signal.aborted).toBe(false);
    await clock.runUntilSettled(sleep(clock, 10_000));
    expect(limit.signal.aborted).toBe(true);
  });
});
