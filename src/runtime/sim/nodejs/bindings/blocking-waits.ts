// `Atomics.wait` in virtual time. No other thread can notify the program, so it is always a sleep.

import type { Channel } from './channel.ts';
import { replace } from './internals.ts';

export function installBlockingWaits(channel: Channel): void {
  const { wait } = Atomics;
  replace(Atomics, {
    wait(array: Int32Array, index: number, value: number, timeout?: number) {
      if (wait(array, index, value, 0) === 'not-equal') return 'not-equal';
      const timeoutMs = Math.max(0, Number(timeout));
      if (!Number.isFinite(timeoutMs))
        channel.end('stuck', 'it called Atomics.wait without a timeout');
      if (timeoutMs > 0) channel.sleep(timeoutMs * 1e6);
      return 'timed-out';
    },
  });
}
