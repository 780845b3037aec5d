// How long a request that has timed out may take to get a response.

import { expect, it } from 'vitest';
import { awaitAnswers } from '../../../src/run/stages/await-answers.ts';

it.each([
  [60, undefined],
  [90, 'unanswered'],
])('a request that is sent 50 s after the fault, and answered at %i s', async (seconds, kind) => {
  let now = 55e9;
  const setTimer = (ms, fire) => {
    now += ms * 1e6;
    queueMicrotask(fire);
    return { cancel: () => undefined };
  };
  const request = { invocation: { f: 'order', index: 7, time: 50e9 }, faults: 1 };
  const live = {
    overdue: {
      get overtaken() {
        return now < seconds * 1e9 ? [request] : [];
      },
    },
    lateEffects: { faultAt: 0, isInvalid: () => false, isHurried: () => false },
    signals: { work: new AbortController().signal },
    cluster: { clock: { now: () => now, setTimer } },
    faults: [],
  };
  const anomaly = await awaitAnswers({ recoverWithinMs: 30_000, exemption: null }, live);
  expect(anomaly?.kind).toBe(kind);
});

it('an invalid run does not wait, and reports the open request as a reason', async () => {
  const run = { recoverWithinMs: 30_000, exemption: null, doubts: [] };
  const live = {
    overdue: { overtaken: [{ invocation: { f: 'order', index: 7, time: 1e9 }, faults: 1 }] },
    lateEffects: { faultAt: 0, isInvalid: () => true, isHurried: () => false },
    signals: { work: new AbortController().signal },
    cluster: { clock: { now: () => 5e9 } },
    faults: [],
  };
  expect(await awaitAnswers(run, live)).toBeNull();
  expect(run.doubts).toMatchObject([{ code: 'no-recovery', causes: ['cut-short'] }]);
});
