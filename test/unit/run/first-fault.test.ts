// The first fault waits until each node serves, or refuses as a healthy follower does.

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fail } from '../../../src/library/ordeal.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { FakeStore } from './support/fake-store.ts';

let store: FakeStore;
beforeEach(() => {
  store = new FakeStore();
  // These runs are in virtual time, so a busy host must not excuse their failures.
  const paused = vi.spyOn(Starvation.prototype, 'paused').mockReturnValue();
  return () => paused.mockRestore();
});

const CLOSED = fail('ECONNREFUSED', 'connect ECONNREFUSED');
const steps = [{ inject: 'kill', on: 'all' }, { await: 'time' }];
const SCENARIO = {
  plan: [{ id: 's1', kind: 'scenario', at: 0, until: 300_000, params: { steps } }],
  timeLimitMs: 300_000,
};
const firstFaultSeconds = ({ faults }) =>
  Math.min(...faults.map(({ injectedAt }) => injectedAt)) / 1e9;

it.each([
  ['n3', CLOSED, 15],
  ['n2 n3', CLOSED, 15],
  ['n2 n3', fail('LOADING', 'loading the dataset'), 15],
  ['n2 n3', fail('http-503', 'try later'), 8],
  ['n3', fail('not-leader'), 8],
])('a scenario waits while %s return %j', async (nodes, error, until) => {
  store.errorOf = (node) => nodes.includes(node) && store.seconds < until && error;
  const results = await store.test({}, SCENARIO);
  expect(results.verdict).toBe('valid');
  expect(firstFaultSeconds(results)).toBeGreaterThan(until);
});

it.each(['not-leader', 'http-405', 'standby'])(
  'followers that return %s are ready',
  async (code) => {
    store.errorOf = (node) => node !== 'n1' && fail(code);
    const results = await store.test({}, SCENARIO);
    expect(results.verdict).toBe('valid');
    // An unclear refusal would be awaited for this long.
    expect(firstFaultSeconds(results)).toBeLessThan(10);
  },
);

describe('a node that never serves', () => {
  beforeEach(() => {
    store.errorOf = (node) => node === 'n3' && CLOSED;
  });

  it.each([
    [{}, 30],
    [{ startWithin: '12s' }, 12],
  ])('with %j delays the faults by %i s', async (fields, seconds) => {
    const results = await store.test(fields, SCENARIO);
    expect(results.verdict).toBe('unknown');
    expect(results.doubts).toContainEqual({
      code: 'node-untested',
      text: expect.stringContaining('n3'),
    });
    expect(firstFaultSeconds(results)).toBeGreaterThan(seconds);
    expect(firstFaultSeconds(results)).toBeLessThan(seconds + 8);
  });

  it('leaves a run with a time limit its length and its faults', async () => {
    const results = await store.test({}, { plan: null, nemesis: ['kill'], timeLimitMs: 15_000 });
    expect(firstFaultSeconds(results)).toBeGreaterThan(5);
    expect(firstFaultSeconds(results)).toBeLessThan(10);
    expect(results.faults.at(-1).healedAt).toBeLessThan(15.1e9);
  });
});
