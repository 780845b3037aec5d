// A run stops waiting for a node that cannot start, but not for one that only cannot start yet.

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { signatureOf } from '../../../src/run/findings/signature.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { FakeStore, fault } from './support/fake-store.ts';

let store: FakeStore;
beforeEach(() => {
  store = new FakeStore();
  // These runs are in virtual time, so a busy host must not excuse their failures.
  const paused = vi.spyOn(Starvation.prototype, 'paused').mockReturnValue();
  return () => paused.mockRestore();
});

const KILL = { plan: [fault('kill', ['n1'])], timeLimitMs: 5_000, rate: 15 };
const POWER = { ...KILL, plan: [fault('power', ['n1'], { unsynced: 'lost' })] };
const POLICY = { restartPolicy: 'always' };

function exitUntil(seconds: number, error: () => string): void {
  store.exitsAtStart = (node) => node === 'n1' && store.seconds < seconds;
  store.exitReason = () => `exit code 1; last error: ${error()}`;
}

it.each([
  ['after a power loss', {}, POWER, 'invalid'],
  ['under a restart policy', POLICY, KILL, 'unknown'],
  ['in an application', { ...POLICY, application: true }, KILL, 'invalid'],
])('corrupt data %s gives the result of the full wait sooner', async (_, fields, spec, verdict) => {
  const outcome = async () => {
    const results = await store.test(fields, spec);
    return [results.verdict, signatureOf(results), new Set(results.doubts.map(({ code }) => code))];
  };
  exitUntil(Infinity, () => `${new Date(store.seconds * 1e3).toISOString()} the log is corrupt`);
  const early = await outcome();
  expect(store.seconds).toBeLessThan(20);
  expect(early[0]).toBe(verdict);
  store = new FakeStore();
  exitUntil(Infinity, () => 'failed');
  expect(await outcome()).toEqual(early);
  expect(store.seconds).toBeGreaterThan(34);
});

it.each([KILL, POWER])('a node that cannot start does not delay the final reads', async (spec) => {
  exitUntil(Infinity, () => 'corrupt');
  const { verdict, finalReads } = await store.test({}, spec);
  expect([verdict, finalReads.n2.outcome]).toEqual(['invalid', 'served']);
  expect(store.seconds).toBeLessThan(20);
});

describe('a node that starts after 20 s passes', () => {
  it.each([
    ['its error names a lock', () => 'invalid lock file', {}],
    ['its error names no cause', () => 'failed', {}],
    ['it makes progress', () => `dropped corrupt segment ${store.calls.length}`, {}],
    ['the config allows that long', () => 'corrupt', { recoverWithin: '40s' }],
    ['its input may come from a database', () => 'SyntaxError', { application: true }],
  ])('if %s', async (_, error, fields) => {
    exitUntil(24, error);
    expect(await store.test({ ...POLICY, ...fields }, KILL)).toMatchObject({
      verdict: 'valid',
      doubts: [],
    });
  });

  it('if a peer was down until then', async () => {
    exitUntil(24, () => 'corrupt');
    store.isSilent = (node) => node === 'n2' && store.seconds > 3 && store.seconds < 23;
    expect(await store.test(POLICY, KILL)).toMatchObject({ verdict: 'valid', doubts: [] });
  });
});
