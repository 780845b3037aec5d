// TCP, HTTP and fetch against servers of this process on the loopback address.

import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';

const host = '127.0.0.1';

async function withServer(server, use) {
  await once(server.listen(0, host), 'listening');
  const { port } = server.address();
  const result = await use({ host, port }, `http://${host}:${port}`);
  server.close().closeAllConnections?.();
  await once(server, 'close');
  return result;
}

const withEcho = (use) =>
  withServer(
    net.createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket)),
    use,
  );

const withHttp = (use, options = {}) =>
  withServer(
    http.createServer(options, (request, response) => {
      if (request.url === '/redirect') response.writeHead(302, { location: '/gzip' }).end();
      if (request.url === '/gzip')
        response.setHeader('content-encoding', 'gzip').end(gzipSync('zipped'));
      if (request.url === '/echo') request.pipe(response);
      if (request.url === '/drop') request.socket.end();
    }),
    use,
  );

export const checks = {
  'socket events': () =>
    withEcho(async (address) => {
      const storage = new AsyncLocalStorage();
      const socket = storage.run('context', () => net.connect(address));
      const events = [];
      for (const name of ['connect', 'ready', 'data', 'finish', 'end']) {
        socket.on(name, () => events.push(`${name} ${storage.getStore()}`));
      }
      socket.once('data', () => socket.end()).write('x');
      return [await once(socket, 'close'), events, socket.bytesRead, socket.bytesWritten];
    }),
  'large transfer after half-close': () =>
    withEcho(async (address) => {
      const bytes = Buffer.alloc(1_000_000, 'ordeal!');
      return bytes.equals(await buffer(net.connect(address).end(bytes)));
    }),
  'idle timeout': () =>
    withEcho(async (address) => {
      const socket = net.connect(address);
      await once(socket, 'connect');
      await once(socket.setTimeout(2), 'timeout');
      return [socket.readyState, await text(socket.end('still open'))];
    }),
  'address in use': () =>
    withEcho(async (address) => (await once(net.createServer().listen(address), 'error'))[0].code),
  'connection refused': () =>
    withEcho(async (address) => {
      // The port of a bound socket is reserved, and has no listener.
      const socket = net.connect({ ...address, localAddress: host });
      await once(socket, 'connect');
      const [error] = await once(net.connect(socket.localPort, host), 'error');
      await text(socket.end());
      return [error.code, error.syscall];
    }),
  'connection reset': () =>
    withServer(
      net.createServer((socket) => socket.once('data', () => socket.resetAndDestroy())),
      (address) => {
        const socket = net.connect(address);
        socket.write('x');
        return text(socket).catch(({ code, syscall }) => [code, syscall]);
      },
    ),
  'HTTP keep-alive': () =>
    withHttp(async (_, url) => {
      const results = [];
      for (const body of ['first', 'second']) {
        const request = http.request(`${url}/echo`, { method: 'POST' }).end(body);
        const [response] = await once(request, 'response');
        results.push(Object.keys(response.headers), await text(response), request.reusedSocket);
        await new Promise(setImmediate);
      }
      return results;
    }),
  'HTTP headers timeout': () =>
    withHttp(
      async (address) => {
        const socket = net.connect(address);
        socket.once('data', () => socket.destroy()).write('GET / HTTP/1.1\r\n');
        return `${await once(socket, 'data')}`;
      },
      { headersTimeout: 20, connectionsCheckingInterval: 10 },
    ),
  fetch: () =>
    withHttp(async (_, url) => {
      const redirected = await fetch(`${url}/redirect`);
      const echoed = await fetch(`${url}/echo`, { method: 'POST', body: new Blob(['[1]']) });
      return [
        redirected.redirected,
        await redirected.text(),
        await echoed.clone().json(),
        await echoed.text(),
      ];
    }),
  'fetch errors': () =>
    withHttp(async (_, url) => [
      await fetch(`${url}/drop`).catch(({ cause }) => cause.code),
      await fetch(`${url}/hang`, { signal: AbortSignal.timeout(20) }).catch(({ name }) => name),
    ]),
};
