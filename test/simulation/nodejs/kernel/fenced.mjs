// Tries each refused feature, and prints the outcome. Run it in its own network and pid namespaces.

import { exec, execSync, fork, spawn, spawnSync } from 'node:child_process';
import cluster from 'node:cluster';
import dgram from 'node:dgram';
import dns from 'node:dns/promises';
import { once } from 'node:events';
import fs from 'node:fs';
import http2 from 'node:http2';
import inspector from 'node:inspector';
import { register } from 'node:module';
import net from 'node:net';
import { PassThrough } from 'node:stream';
import tls from 'node:tls';
import { promisify } from 'node:util';
import v8 from 'node:v8';
import { Worker } from 'node:worker_threads';
import pino from 'pino';

process.removeAllListeners('warning');
const resolver = new dns.Resolver();
resolver.setServers(['127.0.0.1']);
const sqlite = process.getBuiltinModule('node:sqlite');
const ffi = process.getBuiltinModule('node:ffi');
const attempts = [
  [
    'the native add-on none.node (it is not a readable 64-bit ELF or Mach-O library)',
    () => process.dlopen({}, '/data/none.node'),
  ],
  ['child_process.spawn', () => spawn('true')],
  ['child_process.spawnSync', () => spawnSync('true')],
  ['child_process.exec', () => promisify(exec)('true')],
  ['child_process.execSync', () => execSync('true')],
  ['child_process.fork', () => fork('none.js')],
  ['cluster.fork', () => cluster.fork()],
  ['worker_threads.Worker', () => new Worker('', { eval: true })],
  ['module.register', () => register('data:text/javascript,')],
  ['UDP (dgram)', () => dgram.createSocket('udp4')],
  ['a Unix socket or pipe', () => net.connect('\0fenced')],
  ['a Unix socket or pipe', () => net.createServer().listen('\0fenced')],
  ['a custom DNS server', () => resolver.resolveMx('localhost')],
  ['a custom DNS server', () => resolver.reverse('127.0.0.1')],
  ['TLS', () => tls.connect(3000, '127.0.0.1')],
  ['TLS', () => new tls.TLSSocket(new net.Socket(), { isServer: true })],
  ['TLS', () => new tls.TLSSocket(new PassThrough()).write('hello')],
  ['TLS', () => fetch('https://127.0.0.1:3000')],
  ['TLS', () => http2.connect('https://127.0.0.1:3000')],
  ['respondWithFile or respondWithFD of HTTP/2', respondWithDescriptor],
  [
    'child_process.spawn',
    () => once(pino.transport({ target: './spawning-transport.mjs' }), 'ready'),
  ],
  ['fs.watch', () => fs.watch('/data/db')],
  ['fs.watchFile', () => fs.watchFile('/data/db', () => undefined)],
  ['inspector.open', () => inspector.open(0)],
  ['inspector.Session', () => new inspector.Session().connect()],
  ['v8.writeHeapSnapshot', () => v8.writeHeapSnapshot('/dev/null')],
  ['writing a process.report', () => process.report.writeReport('stderr')],
  ['process.kill of another process', () => process.kill(1, 'SIGCONT')],
  ...(sqlite ? [['sqlite.DatabaseSync', () => new sqlite.DatabaseSync(':memory:')]] : []),
  ...(sqlite?.Database ? [['sqlite.Database', () => new sqlite.Database(':memory:')]] : []),
  ...(ffi ? [['ffi.dlopen', () => ffi.dlopen('/data/none.so')]] : []),
];

// These fail with ordinary network errors, and are recorded.
for (const host of ['192.0.2.1', 'outside.invalid'])
  await fetch(`http://${host}`).catch(() => null);
await once(http2.connect('http://192.0.2.1:81'), 'error');

/** Native code would read the host's descriptor of this number. */
async function respondWithDescriptor() {
  const server = http2.createServer().listen(3001);
  const client = http2.connect('http://127.0.0.1:3001');
  client.request().on('error', () => undefined);
  const [stream] = await once(server, 'stream');
  try {
    stream.respondWithFD(fs.openSync('/data/db/file', 'w+'));
  } finally {
    client.destroy();
    server.close();
  }
}

for (const [name, attempt] of attempts) {
  try {
    await attempt();
    console.log(`allowed: ${name}`);
  } catch (error) {
    const { message } = error.cause ?? error;
    const isNamed = message === `${name} cannot be simulated: use --runtime process or docker`;
    console.log(isNamed ? `refused: ${name}` : `failed: ${name}: ${message}`);
  }
}
console.log('done');
