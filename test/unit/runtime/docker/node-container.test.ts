// The state that polls of a container reuse, with a fake engine.

import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { NodeContainer } from '../../../../src/runtime/docker/nodes/node-container.ts';

async function startContainer() {
  const state = { Running: false, Paused: false, ExitCode: 137, StartedAt: '' };
  const streams = [];
  let starts = 0;
  const dial = (_, respond) => {
    streams.push(new PassThrough());
    respond(null, streams.at(-1));
  };
  const engine = {
    modem: { dial },
    inspect: vi.fn(async () => ({ State: { ...state } })),
    start: async () => Object.assign(state, { Running: true, StartedAt: `start ${++starts}` }),
    pause: async () => Object.assign(state, { Paused: true }),
    unpause: async () => Object.assign(state, { Paused: false }),
    async kill() {
      state.Running = false;
      for (const stream of streams.splice(0)) stream.end();
    },
  };
  const log = { reportEnd: vi.fn(), lastLine: () => '' };
  const node = new NodeContainer('n1', engine, log, { onExit: vi.fn(), onLost: vi.fn() });
  const start = () => node.start({ track: (work) => work() });
  await start();
  return { node, engine, start, poll: async () => (await node.state(true)).status };
}

it('inspects a running container once for all polls, and for each other request', async () => {
  const { node, engine, poll } = await startContainer();
  expect([await poll(), await poll()]).toEqual(['running', 'running']);
  await node.state();
  expect(engine.inspect).toHaveBeenCalledTimes(2);
});

it('shows each fault, restart and exit in the next poll', async () => {
  const { node, engine, start, poll } = await startContainer();
  await poll();
  expect(await node.pause().then(poll)).toBe('paused');
  expect(await node.resume().then(poll)).toBe('running');
  expect(await node.kill().then(poll)).toBe('down');
  await start();
  expect(await node.state(true)).toEqual({ status: 'running', life: 'start 2' });
  await engine.kill();
  expect(await node.hasJustEnded().then(poll)).toBe('down');
});

it('does not reuse a response that a pause has overtaken', async () => {
  const { node, engine, poll } = await startContainer();
  const response = await engine.inspect();
  engine.inspect.mockImplementationOnce(() => node.pause().then(() => response));
  expect([await poll(), await poll()]).toEqual(['running', 'paused']);
});
