// The etcd suite's gRPC sessions.

import { once } from 'node:events';
import { createServer as createHttp2Server } from 'node:http2';
import type { AddressInfo, Server, Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { withSession } from '../../../suites/etcd/grpc-sessions.ts';

async function listen(server: Server) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

it('keeps a gRPC session until a request on it fails', async () => {
  const { url } = await listen(createHttp2Server());
  const links = { url: () => url };
  const borrow = () => withSession(links, async (session) => session);
  const first = await borrow();
  expect(await borrow()).toBe(first);
  await expect(withSession(links, () => Promise.reject('timeout'))).rejects.toBe('timeout');
  expect((await borrow()) === first).toBe(false);
});
