// Readiness probes must not pile up in front of a slow server.

import { once } from 'node:events';
import { createConnection, createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { PortProbe } from '../../../../src/runtime/sandbox/port-probe.ts';

/** A server that handles no connection until the test does. */
async function slowServer() {
  const queue = [];
  const server = createServer({ pauseOnConnect: true }, (socket) => queue.push(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: server.address().port };
  const clock = { ns: 0, now: () => clock.ns };
  const probe = new PortProbe(clock);
  onTestFinished(() => {
    server.close();
    for (const socket of queue) socket.destroy();
  });
  return { server, queue, address, clock, isListening: () => probe.isListening(address, 60_000) };
}

it('leaves only one probe in front of another client', async () => {
  const { queue, address, isListening } = await slowServer();
  for (let poll = 0; poll < 20; poll++) expect(await isListening()).toBe(true);
  const client = createConnection(address);
  await once(client, 'connect');
  const position = () => queue.findIndex(({ remotePort }) => remotePort === client.localPort);
  await expect.poll(position).not.toBe(-1);
  expect(position()).toBe(1);
  client.destroy();
});

it.each([
  ['closes its connections', ({ queue }) => queue[0].destroy()],
  ['keeps its connections', ({ clock }) => Object.assign(clock, { ns: 2e9 })],
])('notices a server that stops listening and %s', async (_, proceed) => {
  const slow = await slowServer();
  await Promise.all([slow.isListening(), once(slow.server, 'connection')]);
  slow.server.close();
  proceed(slow);
  await expect.poll(slow.isListening).toBe(false);
});
