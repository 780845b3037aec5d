// Prints the same lines on real Node.js and in simulation. Its argument is an empty directory.

import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import fs from 'node:fs';
import http2 from 'node:http2';
import https from 'node:https';
import { createRequire } from 'node:module';
import net from 'node:net';
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import tls from 'node:tls';
import { promisify } from 'node:util';
import argon2 from 'argon2';
import bcrypt from 'bcrypt';
import pino from 'pino';

const require = createRequire(import.meta.url);
const print = (...values) => fs.writeSync(1, `${JSON.stringify(values)}\n`);

const MODULES =
  'async_hooks child_process crypto dns fs module net os perf_hooks timers tls v8 vm worker_threads';
const owners = {
  ...{ Buffer, Math, Date, Atomics, WebAssembly, AbortSignal, Intl },
  process: { hrtime: process.hrtime, memoryUsage: process.memoryUsage },
  global: { queueMicrotask, structuredClone, setTimeout, Date, WeakRef },
  ...Object.fromEntries(MODULES.split(' ').map((name) => [name, require(name)])),
};
for (const [label, owner] of Object.entries(owners)) {
  for (const key of Object.getOwnPropertyNames(owner).sort()) {
    const { value } = Object.getOwnPropertyDescriptor(owner, key);
    if (typeof value !== 'function') continue;
    print(label, key, value.name, value.length, 'prototype' in value, Object.keys(value).sort());
  }
}
print(new Buffer.allocUnsafeSlow(3).length, new Buffer.allocUnsafe(4).length);

print(new tls.TLSSocket(new PassThrough())._handle._parentWrap.constructor.name);
await once(new tls.TLSSocket(new net.Socket()).destroy(), 'close');
new https.Agent({ secureContext: tls.createSecureContext() }).destroy();
const idle = https.createServer().listen(0, '127.0.0.1');
await once(idle, 'listening');
idle.close();

const server = http2.createServer((request, response) => {
  if (request.url === '/reset') request.stream.close(http2.constants.NGHTTP2_REFUSED_STREAM);
  else request.pipe(response.writeHead(200, { peer: request.socket.remoteAddress }));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
const session = http2.connect(url, { settings: { initialWindowSize: 2 ** 22 } });
print(session.connecting);
await once(session, 'connect');
session.setLocalWindowSize(2 ** 22);
const echo = async (size) => {
  const body = Buffer.alloc(size, 'abcdefg');
  const stream = session.request({ ':method': 'POST' }).end(body);
  const [{ peer }] = await once(stream, 'response');
  return [peer, body.equals(await buffer(stream))];
};
print(await Promise.all([1, 70_000, 1_000_000].map(echo)));
print((await once(session.request({ ':path': '/reset' }), 'error'))[0].message);
print(typeof (await promisify(session.ping).call(session)));
session.close();
await promisify(server.close).call(server);
print((await once(http2.connect(url), 'error'))[0].code);

const context = new AsyncLocalStorage();
const hash = await bcrypt.hash('secret', `$2b$04$${'.'.repeat(22)}`);
print(hash, bcrypt.compareSync('secret', hash), await bcrypt.hash('a', 'salt').catch(String));
print(
  await new Promise((resolve) =>
    context.run(7, () => bcrypt.compare('a', hash, () => resolve(context.getStore()))),
  ),
);
print(await argon2.hash('secret', { salt: Buffer.alloc(16), memoryCost: 1024 }));
print(await argon2.hash('secret', { salt: Buffer.alloc(1) }).catch(String));

const options = { base: null, timestamp: false };
const [all, errors, custom] = ['all', 'errors', 'custom'].map(
  (name) => `${process.argv[2]}/${name}`,
);
const transport = pino.transport({
  targets: [
    { target: 'pino/file', options: { destination: all } },
    { target: 'pino-pretty', level: 'error', options: { destination: errors, colorize: false } },
    { target: './configured-transport.cjs', options: { destination: custom } },
  ],
});
const log = pino(options, transport);
log.info('before é');
await once(transport, 'ready');
log.error('after');
transport.ref();
transport.end();
await once(transport, 'close');
for (const file of [all, errors, custom]) print(fs.readFileSync(file, 'utf8'));

const pretty = pino.transport({ target: 'pino-pretty', options: { colorize: false, sync: true } });
await once(pretty, 'ready');
process.once('beforeExit', () => {
  pino(options, pretty).info('the last line');
  process.exit();
});
