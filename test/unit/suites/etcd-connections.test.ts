// The etcd suite's HTTP client and its gRPC sessions, against scripted servers.

import { once } from 'node:events';
import { createServer as createHttp2Server } from 'node:http2';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { withSession } from '../../../suites/etcd/grpc-sessions.ts';
import { requestPlain } from '../../../suites/etcd/plain-connection.ts';
import { ResponseReader } from '../../../suites/etcd/response-reader.ts';

const OK = 'HTTP/1.1 200 OK\r\n';
const CHUNKED = `${OK}Transfer-Encoding: chunked\r\n\r\n2\r\na\xc3\r\n1;x\r\n\xa9\r\n0\r\n`;
const reply = (text: string) => `${OK}Content-Length: ${text.length}\r\n\r\n${text}`;

async function listen(server: Server) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, sockets };
}

it.each([
  ['a length', reply('a\xc3\xa9')],
  ['an interim response', `HTTP/1.1 100 Continue\r\n\r\n${reply('a\xc3\xa9')}`],
  ['chunks', `${CHUNKED}\r\n`],
  ['trailers', `${CHUNKED}Grpc-Trailer-Content-Type: application/grpc\r\n\r\n`],
])('reads a response with %s wherever it is split, and never a part of it', (_, bytes) => {
  for (let at = 0; at < bytes.length; at++) {
    const reader = new ResponseReader();
    expect(reader.add(bytes.slice(0, at))).toBeNull();
    expect(reader.end()).toBeNull();
    expect(reader.add(bytes.slice(at))).toEqual({ status: 200, text: 'aé', isReusable: true });
  }
});

it('reads a body that ends with its connection, and refuses a TLS alert', () => {
  const reader = new ResponseReader();
  reader.add('HTTP/1.0 400 Bad Request\r\n\r\nuse HTTPS');
  expect(reader.end()).toEqual({ status: 400, text: 'use HTTPS', isReusable: false });
  expect(() => new ResponseReader().add('\x15\x03\x01')).toThrow('not HTTP');
});

it('reuses only a connection whose response was exact, and never repeats a request', async () => {
  const deadline = new AbortController();
  const script: ((socket: Socket) => unknown)[] = [
    (socket) => socket.write(reply('first')),
    (socket) => socket.end(),
    (socket) => {
      deadline.abort('timeout');
      socket.write(reply('late'));
    },
    (socket) => socket.write(reply('fourth') + reply('extra')),
    (socket) => socket.write(reply('fifth')),
  ];
  const { url, sockets } = await listen(
    createServer((socket) => socket.on('data', () => script.shift()?.(socket))),
  );
  const request = (signal?: AbortSignal) => requestPlain(url, { path: '/', body: {}, signal });
  expect((await request()).text).toBe('first');
  await expect(request()).rejects.toMatchObject({ code: 'ECONNRESET' });
  await expect(request(deadline.signal)).rejects.toBe('timeout');
  expect((await request()).text).toBe('fourth');
  expect((await request()).text).toBe('fifth');
  expect(sockets).toHaveLength(4);
});

it('keeps a gRPC session until a request on it fails', async () => {
  const { url } = await listen(createHttp2Server());
  const links = { url: () => url };
  const borrow = () => withSession(links, async (session) => session);
  const first = await borrow();
  expect(await borrow()).toBe(first);
  await expect(withSession(links, () => Promise.reject('timeout'))).rejects.toBe('timeout');
  expect((await borrow()) === first).toBe(false);
});
