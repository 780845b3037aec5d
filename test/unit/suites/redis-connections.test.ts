// A closed Redis client sends nothing more. Otherwise the run reports it for retrying.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Connections } from '../../../suites/redis/connections.ts';

/** Like a paused Redis, it accepts connections and does not reply. */
async function pausedServer(tls?: () => object) {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = () => ({ host: '127.0.0.1', port: server.address().port });
  return { server, connections: new Connections({ home: 'n1', options: {}, address, tls }) };
}

it('closes a connection that is still in its handshake', async () => {
  const { server, connections } = await pausedServer();
  const connecting = connections.to('redis');
  const [socket] = await once(server, 'connection');
  await once(socket, 'data');
  connections.close();
  await Promise.all([expect(connecting).rejects.toThrow(), once(socket, 'close')]);
});

it('shares a TLS handshake that is in progress', async () => {
  const tls = vi.fn(() => ({}));
  const { server, connections } = await pausedServer(tls);
  server.on('connection', (socket) => socket.destroy());
  await Promise.allSettled([connections.to('redis'), connections.to('redis')]);
  expect(tls).toHaveBeenCalledOnce();
  await expect(connections.to('redis')).rejects.toThrow();
  expect(tls).toHaveBeenCalledTimes(2);
});

it('opens no connection after it was closed', async () => {
  const { connections } = await pausedServer();
  const connecting = connections.to('redis');
  connections.close();
  await expect(connecting).rejects.toThrow('the time was up');
});

it.each([
  { nodes: ['n1'], expected: [1, 1, 2, 3] },
  { nodes: ['n1', 'n2'], expected: [1, 2, 3, 4] },
])('looks up the primary of $nodes whenever it may have changed', async ({ nodes, expected }) => {
  let lookups = 0;
  const call = async () => {
    lookups++;
    return ['n1', '6379'];
  };
  const clients = { sentinel: { status: '', call }, redis: { status: '' } };
  const connections = new Connections({ home: 'n1', nodes, options: {} });
  connections.to = async (port) => Object.assign(clients[port], { status: 'ready' });
  const counts = [];
  for (const broken of [null, null, clients.sentinel, clients.redis]) {
    if (broken !== null) broken.status = 'end';
    expect(await connections.primary()).toBe(clients.redis);
    counts.push(lookups);
  }
  expect(counts).toEqual(expected);
});
