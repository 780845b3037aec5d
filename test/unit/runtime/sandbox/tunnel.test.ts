// Both ends of the tunnel in one process, with real sockets.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createConnection, createServer } from 'node:net';
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { sleep } from '../../../../src/base/clock.ts';
import { stallExcuse } from '../../../../src/run/judging/tunnel-stalls.ts';
import { Connections } from '../../../../src/runtime/sandbox/tunnel/connections.ts';
import { Entrances } from '../../../../src/runtime/sandbox/tunnel/entrances.ts';
import {
  createFrameReader,
  createFrameWriter,
  Frame,
} from '../../../../src/runtime/sandbox/tunnel/frames.ts';
import { serveTunnel } from '../../../../src/runtime/sandbox/tunnel/serve.ts';
import { Tunnel } from '../../../../src/runtime/sandbox/tunnel/tunnel.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

async function start() {
  const [up, down] = [new PassThrough(), new PassThrough()];
  const clock = createVirtualClock();
  const broken = [];
  const tunnel = new Tunnel({
    clock,
    write: (bytes) => up.write(bytes),
    onBroken: (reason) => broken.push(reason),
  });
  down.on('data', tunnel.receive);
  serveTunnel(up, down);
  await tunnel.start();
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  const agent = {
    ping: async () => undefined,
    watchPorts: async (report) => report(server.listening ? [port] : []),
  };
  const entrances = new Entrances({ tunnel, agent, host: () => '127.0.0.1' });
  await entrances.open([port]);
  onTestFinished(() => {
    tunnel.close();
    up.destroy();
    server.close();
  });
  const dial = () => createConnection({ ...entrances.addressOf(port), allowHalfOpen: true });
  const connect = async () => {
    const client = dial();
    const [[served]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
    for (const socket of [client, served]) {
      socket.on('error', () => undefined);
      onTestFinished(() => void socket.destroy());
    }
    return { client, served };
  };
  /** In small steps, so that a ping is answered before the next tick. */
  const pass = async (ms) => {
    for (let at = 0; at < ms; at += 25) await clock.runUntilSettled(sleep(clock, 25));
  };
  return { pass, agent, tunnel, clock, broken, server, port, entrances, down, dial, connect };
}

const errorOf = async (socket) => (await once(socket.resume(), 'error'))[0].code;

it('reads frames that arrive byte by byte', async () => {
  const frames = [];
  const read = createFrameReader((kind, id, content) => frames.push([kind, id, `${content}`]));
  const bytes = await new Promise((resolve) => {
    const send = createFrameWriter(resolve);
    send(Frame.data, 2 ** 32 - 1, 'hé');
    send(Frame.end, 7);
  });
  for (const byte of bytes) read(Buffer.of(byte));
  expect(frames).toEqual([
    [Frame.data, 2 ** 32 - 1, 'hé'],
    [Frame.end, 7, ''],
  ]);
});

describe('a connection', () => {
  it('carries many windows in both directions, and a half-close', async () => {
    const { client, served } = await (await start()).connect();
    const content = randomBytes(5_000_000);
    served.pipe(served);
    expect((await buffer(client.end(content))).equals(content)).toBe(true);
  });

  it('is not held up by another whose server does not read', async () => {
    const { connect } = await start();
    const stuck = await connect();
    stuck.client.end(Buffer.alloc(30_000_000));
    const { client, served } = await connect();
    client.end(Buffer.alloc(30_000_000));
    expect((await buffer(served)).length).toBe(30_000_000);
    expect((await buffer(stuck.served)).length).toBe(30_000_000);
  });

  it('is not read beyond its window', () => {
    const connections = new Connections(() => undefined);
    const socket = new PassThrough();
    connections.add(1, socket);
    socket.emit('data', Buffer.alloc(256 * 1024));
    expect(socket.isPaused()).toBe(true);
    connections.receive(Frame.credit, 1, Buffer.from('65536'));
    expect(socket.isPaused()).toBe(false);
  });

  it.each([
    ['client', 'served'],
    ['served', 'client'],
  ])('passes a reset from %s to %s', async (from, to) => {
    const ends = await (await start()).connect();
    ends[from].resetAndDestroy();
    expect(await errorOf(ends[to])).toBe('ECONNRESET');
  });

  it('is refused while the server does not listen', async () => {
    const { server, port, entrances, dial, connect } = await start();
    server.close();
    expect(await errorOf(dial())).toBe('ECONNRESET');
    expect(await errorOf(dial())).toBe('ECONNREFUSED');
    await once(server.listen(port, '127.0.0.1'), 'listening');
    await entrances.catchUp(entrances.addressOf(port));
    await connect();
  });
});

describe('the heartbeat', () => {
  it('keeps an idle tunnel open', async () => {
    const { pass, tunnel, broken } = await start();
    await pass(20_000);
    expect([broken, tunnel.heartbeat.stalls, tunnel.offsetMs]).toEqual([[], [], 0]);
  });

  it('breaks a silent tunnel, which resets its connections and refuses new ones', async () => {
    const { clock, tunnel, broken, down, dial, connect } = await start();
    const error = errorOf((await connect()).client);
    down.pause();
    await clock.runUntilSettled(tunnel.closed);
    expect(broken).toEqual(['no answer for 15 s']);
    expect([await error, await errorOf(dial())]).toEqual(['ECONNRESET', 'ECONNREFUSED']);
  });

  it.each([
    ['the tunnel', ({ down }) => down.pause()],
    [
      'a sandbox',
      ({ agent }) => Object.assign(agent, { ping: () => new Promise(() => undefined) }),
    ],
  ])('excuses a system that seemed not to recover while %s stalled', async (_, stall) => {
    const started = await start();
    const { tunnel, pass } = started;
    stall(started);
    await pass(4_000);
    const { stalls } = tunnel.heartbeat;
    expect(stallExcuse(stalls, { from: 0, to: 8e9 })).toMatch(/stalled for [34]\.\d s$/);
    expect(stallExcuse(stalls, { from: 4e9, to: 8e9 })).toBeUndefined();
  });

  it('measures the clock of the other machine', async () => {
    const day = 86_400_000;
    const send = createFrameWriter((bytes) => tunnel.receive(bytes));
    const write = () => send(Frame.pong, 0, String(Date.now() + day));
    const tunnel = new Tunnel({ clock: createVirtualClock(), write });
    await tunnel.start();
    tunnel.close();
    expect(tunnel.offsetMs / day).toBeCloseTo(1);
  });
});
