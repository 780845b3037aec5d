import { expect, it } from 'vitest';
import { fail } from '../../../src/library/ordeal.ts';
import { FakeStore, fault } from './support/fake-store.ts';

it('scales the recovery limit of a stored plan to its slowest turn', async () => {
  const store = new FakeStore();
  store.errorOf = () => store.seconds > 6 && store.seconds < 65 && fail('no-quorum');
  const plan = [
    { ...fault('kill', ['n1']), id: 'f0', at: 2_000, until: 6_000 },
    { ...fault('kill', ['n2']), id: 'f0-2', at: 6_001, until: 30_000 },
  ];
  const { verdict, doubts } = await store.test({}, { plan, timeLimitMs: 80_000 });
  expect([verdict, doubts]).toEqual(['valid', []]);
});

it.each([
  ['quorum', 'leaderless', 1, ['n2', 'n3']],
  ['new leader', 'leader', 2, ['n3']],
])('is unknown if no client can reach the %s', async (_, topology, concurrency, healthy) => {
  const store = new FakeStore();
  // Only n1 serves the clients, except while the first fault keeps it down.
  const isDown = () =>
    store.history.some(({ process }) => process === 'nemesis') &&
    store.calls.every((call) => call !== 'restart n1');
  store.errorOf = (node) => !(isDown() ? healthy : ['n1']).includes(node) && fail('not-leader');
  const { verdict, doubts } = await store.test(
    { topology, failoverWithin: '2s' },
    { concurrency, nemesis: ['kill'], plan: null, baseTimeLimitMs: 8_000 },
  );
  expect(verdict).toBe('unknown');
  expect(doubts[0].text).toMatch(/served (no|a) write in .*raise --concurrency/);
});
