// The proxy, the test command and the proof of actions, against local servers.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { buffer, text } from 'node:stream/consumers';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { draftRoutes } from '../../../src/record/actions/index.ts';
import { BODY_BYTES_MAX } from '../../../src/record/bodies.ts';
import { startProxy } from '../../../src/record/proxy.ts';
import { recordCommand, unrecordedWrites } from '../../../src/record/record-command.ts';
import { onFirstMessage } from '../../../src/record/websocket.ts';

const never = new AbortController().signal;
const echo = (incoming, outgoing) => incoming.pipe(outgoing);

async function serve(handle) {
  const server = createServer(handle);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { server, address: { host: '127.0.0.1', port: server.address().port } };
}

describe('the proxy', () => {
  async function proxyTo(handle) {
    const { server, address } = await serve(handle);
    const exchanges = [];
    const { url, close } = await startProxy(address, (exchange) => exchanges.push(exchange));
    onTestFinished(close);
    return { server, url, recorded: () => close().then(() => exchanges) };
  }

  it.each([
    ['gzip', gzipSync],
    ['zstd', zstdCompressSync],
  ])('keeps the host and all cookies, and decompresses %s', async (encoding, compress) => {
    const { url, recorded } = await proxyTo(async (incoming, outgoing) => {
      outgoing.writeHead(201, { 'content-encoding': encoding, 'set-cookie': ['a=1', 'b=2'] });
      outgoing.end(compress(`http://${incoming.headers.host} ${await text(incoming)}`));
    });
    const response = await fetch(`${url}/a?b`, { method: 'PUT', body: 'é' });
    expect(await response.text()).toBe(`${url} é`);
    expect(response.headers.getSetCookie()).toEqual(['a=1', 'b=2']);
    expect(await recorded()).toMatchObject([
      { target: '/a?b', body: Buffer.from('é'), status: 201, responseBody: `${url} é` },
    ]);
  });

  it('forwards large bodies without keeping them', async () => {
    const { url, recorded } = await proxyTo(async (from, to) => to.end(await buffer(from)));
    const body = 'x'.repeat(BODY_BYTES_MAX + 1);
    expect(await (await fetch(url, { method: 'POST', body })).text()).toHaveLength(body.length);
    expect(await recorded()).toMatchObject([{ body: null, responseBody: '' }]);
  });

  it('streams a response that never ends', async () => {
    const { url, recorded } = await proxyTo((_, outgoing) => outgoing.write('event'));
    expect((await (await fetch(url)).body.getReader().read()).value).toHaveLength(5);
    expect(await recorded()).toMatchObject([{ status: 200, responseBody: 'event' }]);
  });

  it('passes a broken connection on', async () => {
    const { url, recorded } = await proxyTo((incoming) => incoming.destroy());
    await expect(fetch(url, { method: 'POST' })).rejects.toThrow();
    expect(await recorded()).toMatchObject([{ status: 0 }]);
  });

  const PING = [0x89, 0x82, 1, 1, 1, 1, 1, 1];
  const MESSAGE = [0x81, 0x81, 1, 1, 1, 1, 1];

  it('finds a WebSocket message in data that arrives byte by byte', () => {
    const sent = [];
    const found = [];
    const take = onFirstMessage(2, () => found.push(sent.length));
    for (const byte of [1, 1, ...PING, ...MESSAGE, ...MESSAGE]) {
      sent.push(byte);
      take(Buffer.from([byte]));
    }
    expect(found).toEqual([2 + PING.length + 1]);
  });

  it.each([
    [PING, []],
    [[...PING, ...MESSAGE], [{ request: 'WEBSOCKET /' }]],
  ])('tunnels a WebSocket, and lists it if it has messages: %j', async (bytes, routes) => {
    const { server, url, recorded } = await proxyTo(echo);
    server.on('upgrade', (_, socket) => {
      socket.write('HTTP/1.1 101 OK\r\nConnection: upgrade\r\nUpgrade: websocket\r\n\r\n');
      socket.pipe(socket);
    });
    const headers = { connection: 'upgrade', upgrade: 'websocket' };
    const [, socket] = await once(request(url, { headers }).end(), 'upgrade');
    expect([...(await buffer(socket.end(Buffer.from(bytes))))]).toEqual(bytes);
    expect(draftRoutes(await recorded()).routes).toMatchObject(routes);
  });

  it.each(['h2c', 'TLS/1.2', 'other'])('records a request that offers %s', async (upgrade) => {
    const { url, recorded } = await proxyTo(echo);
    const headers = { connection: 'upgrade', upgrade };
    const [response] = await once(request(url, { method: 'POST', headers }).end('a'), 'response');
    expect(await text(response)).toBe('a');
    expect(await recorded()).toMatchObject([{ body: Buffer.from('a') }]);
  });
});

describe('a test command', () => {
  const send = (method) =>
    `"${process.execPath}" -e 'http.request(process.env.API, { method: "${method}" }, (r) => r.resume()).end()'`;
  async function record(line, { handle = echo, timeoutMs = 60_000, signal = never, mib } = {}) {
    const command = { words: ['sh', '-c', line], urlVariables: ['API'], timeoutMs };
    return recordCommand(command, (await serve(handle)).address, signal, mib);
  }

  it('gets the address in each variable', async () => {
    const line = `test "$API $API" = "$BASE_URL $ORDEAL_URL" && ${send('POST')}`;
    expect(await record(line)).toMatchObject({ exchanges: [{ method: 'POST', status: 200 }] });
  });

  it('may fail or fill the recording after a write', async () => {
    const recorded = await record(`${send('POST')}; ${send('PUT')}; exit 3`, { mib: 0 });
    expect(recorded).toMatchObject({
      exchanges: [{ method: 'POST' }],
      omitted: 1,
      failure: 'exited with code 3',
    });
  });

  it('is pointed to the variable that vitest keeps', async () => {
    expect(process.env.BASE_URL).toBe('/');
    const hint = expect.stringContaining('in ORDEAL_URL (vitest overwrites BASE_URL)');
    await expect(record('true')).rejects.toMatchObject({ hint });
  });

  it.each([
    ['sent no request', 'true', {}],
    ['exited with code 3 and sent no request', 'exit 3', {}],
    ['exited with code 3 without any fault', `${send('GET')}; exit 3`, {}],
    ['sent 1 request, but no write', send('GET'), {}],
    ['did not end within', 'exec sleep 600', { timeoutMs: 50 }],
  ])('is refused if it %s', async (message, line, options) => {
    await expect(record(line, options)).rejects.toThrow(`the command 'sh' ${message}`);
  });

  it('ends with its children after an interruption', async () => {
    const { server, address } = await serve(echo);
    const controller = new AbortController();
    const child = `process.on("SIGINT", () => {}); net.connect(${address.port}, "127.0.0.1")`;
    const ended = record(`"${process.execPath}" -e '${child}' & wait`, {
      signal: controller.signal,
    });
    const [socket] = await once(server, 'connection');
    controller.abort(new Error('interrupted'));
    await Promise.all([once(socket, 'close'), expect(ended).rejects.toThrow('interrupted')]);
  });
});

it.each([
  [null, 0, []],
  ['exited with code 1', 0, ['footprints/untested:failing-tests']],
  [null, 5, ['footprints/untested:unrecorded']],
])('lists a failure (%s) and %d omitted requests as untested', (failure, omitted, expected) => {
  const untested = unrecordedWrites({ exchanges: [], omitted, failure });
  expect(untested.map(({ signature }) => signature)).toEqual(expected);
});
