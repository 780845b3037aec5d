// A test that calls `start()` may fake its timers. Ordeal's clock must keep real time.

import { afterEach, expect, it, vi } from 'vitest';
import * as importedBefore from '../../src/base/clock.ts';

afterEach(() => void vi.useRealTimers());

const SECOND_INSTANCE = '../../src/base/clock.ts?faked';

it.each(['after', 'before'])('keeps real time if timers are faked %s the import', async (order) => {
  vi.useFakeTimers({ now: 0 });
  const host: typeof importedBefore =
    order === 'after' ? importedBefore : await import(SECOND_INSTANCE);
  expect(host.sleep === importedBefore.sleep).toBe(order === 'after');
  const [clock, startMs] = [host.createRealClock(), host.hostMonotonicMs()];
  const cancelled = vi.fn();
  clock.setTimer(0, cancelled).cancel();
  await host.sleep(clock, 1);
  await new Promise<void>(host.onNextTurn);
  expect(cancelled).not.toHaveBeenCalled();
  expect(clock.now()).toBeGreaterThan(0);
  expect(host.hostMonotonicMs()).toBeGreaterThan(startMs);
  expect(host.epochMsOf(host.hostTimestamp())).toBeGreaterThan(0);
});
