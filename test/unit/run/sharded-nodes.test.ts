// The checks of each node, in stores whose nodes serve only some keys, or only at some times.

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fail } from '../../../src/library/ordeal.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { firstOrAll, slowTest } from '../../support/tiers.ts';
import { FakeStore, fault } from './support/fake-store.ts';

let store: FakeStore;
beforeEach(() => {
  store = new FakeStore();
  // These runs are in virtual time, so a busy host must not excuse their failures.
  const paused = vi.spyOn(Starvation.prototype, 'paused').mockReturnValue();
  return () => paused.mockRestore();
});

const SHARDED = { topology: 'sharded', recoverWithin: '5s' };
const KILL = { plan: [{ ...fault('kill', ['n2']), at: 6_000, until: 7_000 }], keys: 4, rate: 40 };
const MOVED = fail('moved', 'MOVED 3999 10.0.0.1:6379');
const isOdd = (key) => String(key).at(-1).charCodeAt(0) % 2 === 1;

describe.each([MOVED, fail('http-409', 'elsewhere'), fail('http-503', 'elsewhere')])(
  'with the refusal %j',
  (refusal) => {
    it.each([
      ['a shard may get no key', 'n2'],
      ['a primary may become a replica', 'n3'],
    ])('%s', async (_, successor) => {
      const ownerOf = (key) => (isOdd(key) ? 'n1' : store.seconds < 6 ? 'n2' : successor);
      store.errorOf = (node, key) => node !== ownerOf(key) && refusal;
      expect(await store.test(SHARDED, KILL)).toMatchObject({ verdict: 'valid', doubts: [] });
    });
  },
);

it.each([
  [6, 'invalid'],
  [0, 'unknown'],
])('a replica that is broken from second %i is %s', async (from, verdict) => {
  store.errorOf = (node, key) =>
    node === 'n3' && store.seconds >= from
      ? fail('http-500', 'log mismatch')
      : node !== (isOdd(key) ? 'n1' : 'n2') && MOVED;
  expect((await store.test(SHARDED, KILL)).verdict).toBe(verdict);
});

it('a node of a sharded store that forwarded every key must do so again', async () => {
  store.errorOf = (node) => node === 'n2' && store.seconds > 6 && fail('not-leader');
  expect((await store.test(SHARDED, KILL)).verdict).toBe('invalid');
});

it('nodes that never agree on who serves may refer to each other', async () => {
  const refusing = () => (store.seconds > 6 ? 'n2' : `n${(Math.floor(store.seconds * 3) % 3) + 1}`);
  store.errorOf = (node) => node === refusing() && fail('not-leader');
  expect((await store.test({ recoverWithin: '5s' }, KILL)).verdict).toBe('valid');
});

describe('a shard that serves reads, but no writes after a fault', () => {
  function refuseWritesUntil(seconds: number, forwards = false): void {
    store.errorOf = (node, key, f) => {
      const isStuck = f === 'add' && !isOdd(key) && store.seconds > 6 && store.seconds < seconds;
      return (isStuck || (!forwards && node !== (isOdd(key) ? 'n1' : 'n2'))) && MOVED;
    };
  }
  const STUCK = {
    verdict: 'unknown',
    doubts: [{ code: 'no-recovery', text: expect.stringMatching(/no node took a write.*MOVED/) }],
  };

  describe.each(
    firstOrAll([
      ['with fixed keys', KILL],
      ['with changing keys', { ...KILL, operationsPerKeyMax: 40 }],
      ['with one client in ten on its leader', { ...KILL, nodes: 10, concurrency: 10 }],
    ]),
  )('%s', (_, spec) => {
    it('is reported', async () => {
      refuseWritesUntil(Infinity);
      expect(await store.test(SHARDED, spec)).toMatchObject(STUCK);
    });

    slowTest('passes if it recovers', async () => {
      refuseWritesUntil(11);
      expect(await store.test(SHARDED, spec)).toMatchObject({ verdict: 'valid', doubts: [] });
    });
  });

  it('is reported if the nodes forward requests', async () => {
    refuseWritesUntil(Infinity, true);
    const status = ({ home }) => ({ role: 'leader', shard: home });
    expect(await store.test({ ...SHARDED, status }, KILL)).toMatchObject(STUCK);
  });
});
