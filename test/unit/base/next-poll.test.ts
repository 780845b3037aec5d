// Polls in real time share a timer, and those in virtual time do not.

import { expect, it } from 'vitest';
import { createRealClock, nextPoll } from '../../../src/base/clock.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

const { signal } = new AbortController();

it('ends an aborted pause at once, and the others at the shared timer', async () => {
  const end = new AbortController();
  const pauses = [signal, end.signal, signal].map((each, index) =>
    nextPoll(createRealClock(), 1, each).then(() => index),
  );
  end.abort();
  expect(await Promise.race(pauses)).toBe(1);
  await Promise.all(pauses);
  await nextPoll(createRealClock(), 1, signal);
});

it('lasts the whole interval in virtual time', async () => {
  const clock = createVirtualClock();
  await clock.runUntilSettled(nextPoll(clock, 20, signal));
  expect(clock.now()).toBe(20e6);
});
