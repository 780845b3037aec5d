// Nodes are asked for their status over connections that last, and do not always.

import { expect, it } from 'vitest';
import type { CreateProgram } from '../../src/node/types.ts';
import { Monitor } from '../../src/run/live/monitor.ts';
import type { System } from '../../src/system/system.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { createVirtualClock } from '../support/virtual-clock.ts';
import { startSimulation } from './support/clusters.ts';
import { reply } from './support/programs.ts';

/** Leaves the first question without an answer. */
const slowToSpeak: CreateProgram = (env) => {
  let asked = 0;
  return {
    start: () => undefined,
    receive(message) {
      if (asked++ > 0) reply(env, message, { type: 'status_ok' });
    },
  };
};

/** As systems of a user's own do: a connection that gave no answer is closed, and that thrown. */
const system: System = {
  ...raftKv,
  async status(access, timeoutMs) {
    const connection = await access.connect();
    const answer = await connection.request({ type: 'status' }, timeoutMs);
    if (answer.kind === 'reply') return { role: 'node', leader: null, details: {} };
    connection.close();
    throw new Error(answer.reason);
  },
};

it('a node that once gave no answer is asked again over a new connection', async () => {
  const cluster = await startSimulation(slowToSpeak, { nodes: 1 });
  const monitor = new Monitor(cluster, system, {});
  const first = await monitor.poll();
  const second = await monitor.poll();
  await cluster.stop();
  expect(first.get('n1')).toBeNull();
  expect(second.get('n1')).toMatchObject({ role: 'node' });
});

/** Answers at once, but for one node, which never does. */
const withOneSilent: CreateProgram = (env) => ({
  start: () => undefined,
  receive(message) {
    if (env.id !== 'n2') reply(env, message, { type: 'status_ok' });
  },
});

it('whoever cannot wait for a silent node hears of the others in time', async () => {
  const cluster = await startSimulation(withOneSilent, { nodes: 3 });
  const monitor = new Monitor(cluster, system, {});
  const before = cluster.clock.now();
  const seen = await monitor.glance(50);
  const tookMs = (cluster.clock.now() - before) / 1e6;
  await cluster.stop();
  expect(tookMs).toBe(50);
  expect([...seen.keys()].sort()).toEqual(['n1', 'n3']);
});

it('polls real servers less often during a long wait, and still polls just before its limit', async () => {
  const clock = createVirtualClock();
  const realTime = { ...clock, setSharedTimer: clock.setTimer };
  const cluster = { nodes: ['n1'], clock: realTime, nodeState: async () => ({ status: 'down' }) };
  const times = [];
  const never = () => times.push(clock.now() / 1e6) < 0;
  const waiting = new Monitor(cluster, system, {}).until(
    never,
    20_000,
    new AbortController().signal,
  );
  expect(await clock.runUntilSettled(waiting)).toBe(false);
  const pauses = times.slice(1).map((time, index) => Math.round(time - times[index]));
  expect([pauses[1], Math.max(...pauses)]).toEqual([50, 500]);
  expect(times.length).toBeLessThan(100);
  expect(times.at(-1)).toBeGreaterThanOrEqual(19_950);
});
