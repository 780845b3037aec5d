// Faults of exchanges on real loopback connections. The relay and the clients' forwarders share the
// code that applies them.

import { once } from 'node:events';
import { createConnection, createServer, type Server } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { LinkExchanges } from '../../../../src/runtime/links/link-exchanges.ts';
import { ClientForwards } from '../../../../src/runtime/sandbox/client-forwards.ts';
import { parseListeningPorts } from '../../../../src/runtime/sandbox/listening-ports.ts';

let forwards: ClientForwards;
let server: Server;
let target: { host: string; port: number };
let timers: Set<object>;
const sockets = [];

beforeEach(async () => {
  timers = new Set();
  const setTimer = (delayMs, fire) => {
    const timer = { delayMs, fire };
    timers.add(timer);
    return { cancel: () => timers.delete(timer) };
  };
  forwards = new ClientForwards({ now: () => 0, setTimer }, createRandom(1));
  server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  target = { host: '127.0.0.1', port: server.address().port };
});

afterEach(async () => {
  await forwards.close();
  for (const socket of sockets.splice(0)) socket.destroy();
  server.close();
});

/** Records what happens to a socket. */
function watched(socket) {
  sockets.push(socket);
  const events = [];
  socket.on('data', (chunk) => events.push(String(chunk)));
  socket.on('end', () => events.push('end'));
  socket.on('error', (error) => events.push(error.code));
  return Object.assign(socket, { events });
}

async function connect(client = 'c0') {
  const caller = watched(
    createConnection(await forwards.endpoint(client, 'n1', 'main', () => target)),
  );
  const [callee] = await once(server, 'connection');
  return { caller, callee: watched(callee) };
}

async function send(from, to, text) {
  from.write(text);
  await once(to, 'data');
}

const closed = (socket) => new Promise((resolve) => socket.once('close', resolve));

/** Injects a fault that hits every exchange, and returns a function that reads its counts. */
function inject(effect) {
  const fault = { effect, percent: 100 };
  forwards.setLinks([{ from: 'c*', to: 'n1', cut: false, lossPercent: 0, exchanges: [fault] }]);
  return () => forwards.counts('n1', fault);
}

/** Opens a connection, delivers a request, and has the reply hit. */
async function hit(effect) {
  const counts = inject(effect);
  const { caller, callee } = await connect();
  await send(caller, callee, 'commit');
  callee.write('done');
  await expect.poll(() => counts().hit, { interval: 1, timeout: 30_000 }).toBe(1);
  return { caller, callee, counts };
}

/** A full exchange on a new connection: whatever was on its way on the others has arrived by then. */
async function expectNewConnectionToWork() {
  const { caller, callee } = await connect('c9');
  await send(caller, callee, 'ping');
  await send(callee, caller, 'pong');
  expect([callee.events, caller.events]).toEqual([['ping'], ['pong']]);
}

describe('a lost reply', () => {
  it('never arrives, and healing resets the connection', async () => {
    const { caller, callee } = await hit({ type: 'lost-reply' });
    await send(caller, callee, 'again');
    callee.end('done again');
    forwards.setLinks([]);
    await closed(caller);
    expect(caller.events).toEqual(['ECONNRESET']);
    await expectNewConnectionToWork();
  });

  it('counts a caller that gives up, whose close reaches the callee', async () => {
    const { caller, callee, counts } = await hit({ type: 'lost-reply' });
    caller.destroy();
    await once(callee, 'end');
    expect(counts()).toEqual({ seen: 1, hit: 1, abandoned: 1 });
  });

  it('is never a greeting that the callee sends first', async () => {
    const counts = inject({ type: 'lost-reply' });
    const { caller, callee } = await connect();
    await send(callee, caller, 'hello');
    expect(counts()).toEqual({ seen: 0, hit: 0, abandoned: 0 });
  });
});

describe('a late reply', () => {
  it.each([
    ['its delay has passed', () => [...timers][0].fire()],
    ['the fault is healed', () => forwards.setLinks([])],
  ])('arrives whole and in order once %s', async (_, release) => {
    const { caller, callee } = await hit({ type: 'late-reply', delayMs: 3_000 });
    callee.end(', and more');
    await connect('c9');
    expect(caller.events).toEqual([]);
    expect([...timers]).toMatchObject([{ delayMs: 3_000 }]);
    release();
    await once(caller, 'end');
    expect(caller.events.join('')).toBe('done, and moreend');
    expect(timers.size).toBe(0);
  });
});

it('a reset comes after the request was delivered, and reaches both ends', async () => {
  const counts = inject({ type: 'reset' });
  const { caller, callee } = await connect();
  await send(caller, callee, 'commit');
  callee.write('done');
  await Promise.all([closed(caller), closed(callee)]);
  expect([caller.events, callee.events]).toEqual([['ECONNRESET'], ['commit', 'ECONNRESET']]);
  expect(counts()).toEqual({ seen: 1, hit: 1, abandoned: 0 });
});

it.each([
  ['callee', 'caller'],
  ['caller', 'callee'],
])('a half-open connection whose %s is gone stays so after healing', async (gone, left) => {
  const ends = await connect();
  inject({ type: 'half-open', gone });
  ends.caller.write('begin');
  await closed(ends[gone]);
  forwards.setLinks([]);
  ends[left].write('anybody?');
  await expectNewConnectionToWork();
  expect(ends[gone].events).toEqual(['ECONNRESET']);
  expect(ends[left].events).toEqual([]);
  expect(ends[left].readyState).toBe('open');
});

it('a clean close ends both streams in place of the reply', async () => {
  const { caller, callee, counts } = await hit({ type: 'clean-close' });
  await Promise.all([caller, callee].map((end) => end.closed || closed(end)));
  expect([caller.events, callee.events]).toEqual([['end'], ['commit', 'end']]);
  expect(counts()).toEqual({ seen: 1, hit: 1, abandoned: 0 });
});

it('an idle drop spares a connection that awaits a reply', async () => {
  const [idle, busy] = [await connect(), await connect()];
  for (const { caller, callee } of [idle, busy]) {
    await send(caller, callee, 'begin');
    await send(callee, caller, 'ok');
  }
  const counts = inject({ type: 'idle-drop' });
  await send(busy.caller, busy.callee, 'commit');
  for (const { fire } of [...timers]) fire();
  await closed(idle.caller);
  await send(busy.callee, busy.caller, 'done');
  expect(idle.caller.events).toEqual(['ok', 'ECONNRESET']);
  expect(counts()).toEqual({ seen: 1, hit: 1, abandoned: 0 });
});

describe('an outage', () => {
  it('breaks open connections and new ones until it is healed', async () => {
    const { caller, callee } = await connect();
    await send(caller, callee, 'blocking read');
    const counts = inject({ type: 'outage' });
    await closed(caller);
    const next = watched(
      createConnection(await forwards.endpoint('c0', 'n1', 'main', () => target)),
    );
    await closed(next);
    expect([caller.events, next.events]).toEqual([['ECONNRESET'], ['ECONNRESET']]);
    expect(counts()).toEqual({ seen: 2, hit: 2, abandoned: 0 });
    forwards.setLinks([]);
    await expectNewConnectionToWork();
  });

  it('does not rescue the caller of a half-open connection', async () => {
    const { caller, callee } = await connect();
    inject({ type: 'half-open', gone: 'callee' });
    caller.write('begin');
    await closed(callee);
    inject({ type: 'outage' });
    forwards.setLinks([]);
    await expectNewConnectionToWork();
    expect(caller.events).toEqual([]);
  });
});

describe('a decoded connection', () => {
  const INCR = '*2\r\n$4\r\nINCR\r\n$1\r\na\r\n';
  const GET = '*2\r\n$3\r\nGET\r\n$1\r\na\r\n';

  beforeEach(() => {
    forwards.decodesCalls = true;
  });

  it('gets only the first reply of a pipeline', async () => {
    const { caller, callee } = await connect();
    const counts = inject({ type: 'partial-reply' });
    await send(caller, callee, INCR);
    await send(callee, caller, ':1\r\n');
    await send(caller, callee, INCR + INCR);
    callee.write(':2\r\n:3\r\n');
    await closed(caller);
    expect(caller.events).toEqual([':1\r\n', ':2\r\n', 'end']);
    expect(counts()).toEqual({ seen: 1, hit: 1, abandoned: 0 });
  });

  it('refuses writes but not reads while it is read-only, and healing resets it', async () => {
    const { caller, callee } = await connect();
    inject({ type: 'read-only' });
    await send(caller, callee, INCR + GET + INCR);
    await send(callee, caller, '-ERR arguments\r\n$1\r\n7\r\n-ERR arguments\r\n');
    forwards.setLinks([]);
    await closed(caller);
    expect(callee.events[0]).toContain(GET);
    expect(callee.events[0]).not.toContain('INCR');
    expect(caller.events.join('')).toMatch(
      /^-READONLY.*\r\n\$1\r\n7\r\n-READONLY.*\r\nECONNRESET$/,
    );
  });

  it.each([INCR, 'an unknown protocol'])('passes the parts of %j at once', async (text) => {
    const { caller, callee } = await connect();
    inject({ type: 'read-only' });
    for (const part of text) await send(caller, callee, part);
    expect(callee.events).toEqual([...text]);
  });
});

it('a fault hits its share of exchanges, at any step of a protocol', () => {
  const fault = { effect: { type: 'reset' }, percent: 10 };
  const exchanges = new LinkExchanges(createRandom(1));
  exchanges.set([fault]);
  const steps = [0, 0, 0, 0, 0];
  for (let index = 0; index < 5_000; index++) if (exchanges.choose(true)) steps[index % 5]++;
  expect(steps.filter((hits) => hits < 70 || hits > 130)).toEqual([]);
  expect(exchanges.counts(fault)).toMatchObject({
    seen: 5_000,
    hit: steps.reduce((a, b) => a + b),
  });
});

it('a rare fault hits one of the first ten exchanges after each injection, whichever', () => {
  const exchanges = new LinkExchanges(createRandom(1));
  const firstHits = Array.from({ length: 200 }, () => {
    exchanges.set([]);
    exchanges.set([{ effect: { type: 'reset' }, percent: 1 }]);
    return Array.from({ length: 20 }, () => exchanges.choose(true)).findIndex(Boolean);
  });
  expect([...new Set(firstHits)].sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
});

it('a forwarder refuses while its node does not listen, and keeps its address', async () => {
  forwards.follow('n1', { portBehind: ({ port }) => port, refresh: async () => undefined });
  await forwards.setListening('n1', [target.port]);
  const address = await forwards.endpoint('c0', 'n1', 'main', () => target);
  await forwards.setListening('n1', [target.port + 1]);
  await expect(once(createConnection(address), 'connect')).rejects.toThrow('ECONNREFUSED');
  await forwards.setListening('n1', [target.port]);
  expect(await forwards.endpoint('c0', 'n1', 'main', () => target)).toEqual(address);
  await expectNewConnectionToWork();
});

it('listening ports leave out loopback addresses and connections', () => {
  const rows = `  sl  local_address rem_address   st tx_queue rx_queue
   0: 00000000:1538 00000000:0000 0A 00000000:00000000
   1: 0B00007F:A001 00000000:0000 0A 00000000:00000000
   2: 0A0012C6:0050 00000000:0000 0A 00000000:00000000
   3: 0A0012C6:9C40 0B0012C6:0019 01 00000000:00000000
   0: 00000000000000000000000000000000:1538 00000000000000000000000000000000:0000 0A 0:0
   1: 00000000000000000000000001000000:0277 00000000000000000000000000000000:0000 0A 0:0
   2: 0000000000000000FFFF00000100007F:0278 00000000000000000000000000000000:0000 0A 0:0
   3: 0000000000000000FFFF00000A0012C6:2384 00000000000000000000000000000000:0000 0A 0:0
   4: 0000000000000000FFFF00000A00`;
  expect(parseListeningPorts(rows)).toEqual([80, 5432, 9092]);
});
