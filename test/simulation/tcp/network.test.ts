import { describe, expect, it } from 'vitest';
import { payloadType } from '../../../src/runtime/sim/tcp/payload-type.ts';
import { WINDOW_BYTES } from '../../../src/runtime/sim/tcp/sender.ts';
import { type Peer, simulatedTcp } from '../../support/simulated-tcp.ts';

const LINK = { from: 'n1', to: 'n2' };

describe('simulated TCP', () => {
  it('keeps loopback listeners private, and has no route to the outside', async () => {
    const { network, n1, n2, listen, connect, dial, accepted } = simulatedTcp();
    listen('127.0.0.1', 81);
    expect(listen('0.0.0.0', 81)).toBe('EADDRINUSE');
    expect(listen(n1.ip, 82)).toBe('EADDRNOTAVAIL');
    expect([80, 81].map((port) => network.isListening('n2', port))).toEqual([true, false]);
    expect(connect(n1, n2.ip, 81)[0].events).toEqual(['ECONNREFUSED']);
    expect(connect(n1, '127.0.0.1', 81)[0].events).toEqual(['ECONNREFUSED']);
    expect(dial(n1, '192.0.2.1').socket).toBeNull();
    connect(network.stack('n2'), '127.0.0.1', 81);
    connect(n2, '::1');
    connect();
    expect(accepted.map(({ socket }) => socket.remote.ip)).toEqual(['127.0.0.1', '::1', n1.ip]);
    expect(await network.traffic.observe()).toEqual([{ ...LINK, port: 80 }]);
  });

  it('blocks a writer until its peer reads', () => {
    const { connect, advance } = simulatedTcp();
    const [caller, callee] = connect();
    callee.isReading = false;
    expect(caller.write('x'.repeat(1_000_000))).toBe(false);
    advance(60_000);
    expect([callee.bytes.length, caller.events]).toEqual([WINDOW_BYTES, []]);
    callee.isReading = true;
    callee.socket.consumed(WINDOW_BYTES);
    advance(200);
    expect([callee.bytes.length, caller.events]).toEqual([1_000_000, ['drained']]);
  });

  it('sends the buffered data of a killed process and FIN, or RST if it left data unread', () => {
    const { connect, advance, n2 } = simulatedTcp();
    const [served, server] = connect();
    const [ignored, busy] = connect();
    busy.isReading = false;
    ignored.write('request');
    advance(50);
    server.write('x'.repeat(1_000_000));
    n2.close(false);
    advance(200);
    expect([served.bytes.length, served.events]).toEqual([1_000_000, ['ended']]);
    expect(ignored.events).toEqual(['ECONNRESET']);
  });

  it('stays half-open after a power loss, until the restarted host answers with RST', () => {
    const { connect, advance, n2, network } = simulatedTcp();
    const [silent] = connect();
    const [writer] = connect();
    const [prober] = connect();
    const [blocked, busy] = connect();
    busy.isReading = false;
    blocked.write('x'.repeat(1_000_000));
    prober.socket.setOptions({ keepsAlive: true, idleMs: 1_000, intervalMs: 1_000, probes: 10 });
    advance(30_000);
    const events = () => [silent, writer, prober, blocked].map((peer) => peer.events.join());
    n2.close(true);
    writer.write('x');
    advance(5_000);
    expect(events()).toEqual(['', '', '', '']);
    network.stack('n2');
    advance(5_000);
    expect(events()).toEqual(['', 'ECONNRESET', 'ECONNRESET', 'ECONNRESET']);
  });

  it('applies the keepalive parameters of the host, and a user timeout', () => {
    const { connect, advance, inject, network } = simulatedTcp();
    const sysctls = { 'net.ipv4.tcp_keepalive_time': '3', 'net.ipv4.tcp_keepalive_intvl': '2' };
    network.configure('n1', { ports: {}, processes: [{ container: { sysctls } } as never] });
    const [[prober], [writer]] = [connect(), connect()];
    inject({ cut: true });
    prober.socket.setOptions({ keepsAlive: true, probes: 2 });
    writer.socket.setOptions({ userTimeoutMs: 7_000 });
    writer.write('x');
    advance(6_900);
    expect([...prober.events, ...writer.events]).toEqual([]);
    advance(200);
    expect([...prober.events, ...writer.events]).toEqual(['ETIMEDOUT', 'ETIMEDOUT']);
  });

  it('backs off across a cut, and times out as Linux does', () => {
    const { connect, dial, advance, inject, messages } = simulatedTcp();
    const [writer] = connect();
    const [prober] = connect();
    inject({ cut: true });
    writer.write('x');
    prober.socket.setOptions({ keepsAlive: true, idleMs: 5_000, intervalMs: 1_000, probes: 10 });
    let seconds = 0;
    const failure = (peer: Peer) => {
      for (; peer.events.length === 0 && seconds < 2_000; seconds++) advance(1_001);
      return `${peer.events} ${seconds}`;
    };
    expect([prober, dial(), writer].map(failure)).toEqual([
      'ETIMEDOUT 15',
      'ETIMEDOUT 127',
      'ETIMEDOUT 924',
    ]);
    const lostMs = messages.filter(({ reason }) => reason === 'cut').map(({ time }) => time / 1e6);
    expect(lostMs.slice(0, 4)).toEqual([100, 300, 700, 1_500]);
  });
});

describe('faults on simulated TCP', () => {
  it.each([{ delayMs: 1_000 }, { bytesPerSecond: 1_040 }])(
    '%j slows data as much as it slows a probe',
    async (fault) => {
      const { connect, advance, inject, network, messages } = simulatedTcp();
      const [caller] = connect();
      inject(fault);
      const transit = await network.links.transit(LINK, { bytes: 1_000, timeoutMs: 5_000 });
      expect(transit).toEqual({ kind: 'arrived', ms: expect.closeTo(1_000, -1) });
      caller.write('x'.repeat(1_000));
      advance(2_000);
      expect(messages.map(({ time }) => time / 1e6)).toEqual([50, expect.closeTo(1_050, -1)]);
    },
  );

  it.each([{ clogged: true }, { bytesPerSecond: 1 }])(
    '%j holds data only until it is healed',
    (fault) => {
      const { connect, advance, inject } = simulatedTcp();
      const [caller, callee] = connect();
      inject(fault);
      caller.write('held');
      advance(10_000);
      expect(callee.text).toBe('');
      inject();
      advance(20);
      expect(callee.text).toBe('held');
    },
  );

  it('does not mistake a retransmission for a client that is still sending', () => {
    const { connect, advance, inject, network } = simulatedTcp();
    const [caller] = connect(network.clientStack(), network.endpoint('c1', 'n2', 80).host);
    inject({ from: 'c1', cut: true });
    caller.write('request');
    advance(5_000);
    expect(network.lastSent.get('c1')).toBe(50e6);
  });

  it('forgets only idle clients, and does not reuse their addresses', () => {
    const { connect, dial, advance, network } = simulatedTcp();
    const stack = network.clientStack();
    const hostOf = (client: string): string => network.endpoint(client, 'n2', 80).host;
    const [idle, connected] = [hostOf('c1'), hostOf('c2')];
    connect(stack, connected);
    advance(2_000);
    network.forgetClients(new Set(['c1', 'c2']), 1e9);
    expect(dial(stack, idle).socket).toBeNull();
    expect(dial(stack, connected).socket).not.toBeNull();
    expect([idle, connected]).not.toContain(hostOf('c3'));
  });

  it('resets one client repeatedly, and spares other clients and hooks', () => {
    const { connect, advance, inject, network } = simulatedTcp();
    const open = (name: string) =>
      connect(network.clientStack(), network.endpoint(name, 'n2', 80).host)[0];
    const peers = ['c1', 'c2', 'status'].map(open);
    inject({ from: 'c1', resetEveryMs: 500 });
    peers.push(open('c1'));
    advance(500);
    expect(peers.map(({ events }) => events.join())).toEqual(['ECONNRESET', '', '', 'ECONNRESET']);
    expect(network.links.clients()).toEqual([{ from: 'c2', to: 'n2' }]);
  });

  it.each([
    [{ type: 'lost-reply' }, ['', 'ECONNRESET', 'ECONNRESET']],
    [{ type: 'late-reply', delayMs: 5_000 }, ['reply', '', '']],
    [{ type: 'reset' }, ['', 'ECONNRESET', 'ECONNRESET']],
    [{ type: 'half-open', gone: 'caller' }, ['', 'ECONNRESET', '']],
    [{ type: 'half-open', gone: 'callee' }, ['', '', 'ECONNRESET']],
  ] as const)('%j withholds a reply', async (effect, afterHealing) => {
    const { connect, advance, inject, network } = simulatedTcp();
    const [caller, callee] = connect();
    const fault = { effect, percent: 100 };
    caller.write('request');
    advance(50);
    inject({ exchanges: [fault] });
    callee.write('reply');
    advance(1_000);
    expect([callee.text, caller.text]).toEqual(['request', '']);
    inject();
    advance(50);
    expect([caller.text, caller.events.join(), callee.events.join()]).toEqual(afterHealing);
    expect(await network.links.exchanges?.(LINK, fault)).toEqual({ seen: 1, hit: 1, abandoned: 0 });
  });
});

describe('the messages of simulated TCP', () => {
  it('follow their fates, and contain only a type and a size', () => {
    const seen: string[] = [];
    const { connect, advance, inject, messages } = simulatedTcp(1, {
      events: { isWatched: true, happened: (...words) => seen.push(words.join(' ')) },
      fates: new Map([
        [0, { id: 0, fate: 'lost' }],
        [1, { id: 1, fate: 'delivered' }],
      ]),
    });
    connect()[0].write('PUT /kv/secret HTTP/1.1\r\n');
    inject({ cut: true });
    advance(1_000);
    expect(messages.map(({ event, id }) => `${event} ${id}`)).toEqual([
      'sent 0',
      'lost 0',
      'sent 1',
      'received 1',
    ]);
    expect(messages[0]?.body).toEqual({ type: 'PUT /kv', bytes: 25 });
    expect(seen).toEqual(['n1 sends PUT /kv']);
  });

  it.each([
    ['caller', 'GET /?token=abc HTTP/1.1', 'GET /'],
    ['caller', 'POST /bot123:abc/send HTTP/1.1', 'POST /*'],
    ['callee', 'HTTP/1.1 503 Service Unavailable', '503'],
    ['caller', '*2\r\n$4\r\nauth\r\n$6\r\nsecret\r\n', 'AUTH'],
    ['callee', '*1\r\n$6\r\nsecret\r\n', 'data'],
    ['caller', 'Q\0\0\0\nbegin\0', 'BEGIN'],
    ['caller', 'p\0\0\0\vsecret\0', 'data'],
  ] as const)('names %s data %j as %s', (from, text, type) => {
    expect(payloadType(Buffer.from(text), from)).toBe(type);
  });
});
