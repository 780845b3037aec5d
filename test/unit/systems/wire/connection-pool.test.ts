import { expect, it } from 'vitest';
import type { Clock } from '../../../../src/base/clock.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { Connection } from '../../../../src/runtime/types.ts';
import { ConnectionPool } from '../../../../systems/wire/connection-pool.ts';

it('a connection that takes longer than an attempt is opened once, and serves the next', async () => {
  let timers: (() => void)[] = [];
  const clock: Clock = {
    now: () => 0,
    setTimer: (_, callback) => {
      timers.push(callback);
      return { cancel: () => undefined };
    },
  };
  const timeOut = (): void => {
    const due = timers;
    timers = [];
    for (const each of due) each();
  };
  const arrivals: ((connection: Connection) => void)[] = [];
  const connection = { node: 'n1', close: () => undefined } as unknown as Connection;
  const pool = new ConnectionPool({
    ...{ process: 1, nodes: ['n1'], home: 'n1', clock, random: createRandom(1), timeoutMs: 2_000 },
    connect: () => new Promise((resolve) => arrivals.push(resolve)),
  });
  for (let attempt = 0; attempt < 3; attempt++) {
    const opened = pool.open('n1', 500);
    timeOut();
    expect(await opened).toBeNull();
  }
  expect(arrivals).toHaveLength(1);
  const last = pool.open('n1', 500);
  arrivals[0]?.(connection);
  expect(await last).toBe(connection);
});
