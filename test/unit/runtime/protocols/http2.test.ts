// Real HTTP/2 and gRPC peers, with the decoder in a proxy between them.

import { once } from 'node:events';
import http2 from 'node:http2';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { expect, it, onTestFinished } from 'vitest';
import { createDecoder } from '../../../../src/runtime/calls/protocols/detect.ts';
import { HeaderDecoder } from '../../../../src/runtime/calls/protocols/hpack.ts';
import { play, sentIn, type Turn } from './conversation.ts';

async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as net.AddressInfo).port;
}

/** Rejects each request that contains FAILME. */
async function proxyTo(port: number) {
  const turns: Turn[] = [];
  const server = net.createServer({ noDelay: true }, (caller) => {
    const callee = net.connect({ port, host: '127.0.0.1', noDelay: true });
    const decoder = createDecoder();
    for (const [from, source, target] of [
      ['caller', caller, callee],
      ['callee', callee, caller],
    ] as const) {
      source.on('error', () => undefined).on('close', () => target.destroy());
      source.on('data', (chunk) => {
        turns.push([from, chunk.toString('latin1')]);
        for (const piece of decoder.push(from, chunk)) {
          const fails = piece.type === 'request' && piece.bytes.includes('FAILME');
          target.write(fails ? piece.call.reject().toCallee! : piece.bytes);
        }
      });
    }
  });
  return { address: `127.0.0.1:${await listen(server)}`, turns };
}

it('decodes the examples of RFC 7541, C.4', () => {
  const decoder = new HeaderDecoder();
  const blocks = ['828684418cf1e3c2e5f23a6ba0ab90f4ff', '828684be5886a8eb10649cbf'];
  const [, headers] = blocks.map((hex) => decoder.decode(Buffer.from(hex, 'hex')));
  expect([...headers!.values()]).toEqual(['GET', 'http', '/', 'www.example.com', 'no-cache']);
});

it('matches multiplexed responses to their requests', async () => {
  const server = http2.createServer({ paddingStrategy: 1 }, async (request, response) => {
    await text(request);
    if (request.url === '/feed') response.write('.');
    else if (request.url !== '/never')
      response.writeHead(request.url === '/bad' ? 500 : 200).end('.');
  });
  const { address, turns } = await proxyTo(await listen(server));
  const session = http2.connect(`http://${address}`);
  onTestFinished(() => session.destroy());
  const send = (path: string, headers = {}) => session.request({ ':path': path, ...headers });
  await Promise.all([
    send('/never'),
    once(send('/feed'), 'data'),
    text(send('/bad', { long: 'x'.repeat(30_000) })),
    text(send('/orders/17?key=hunter2')),
    text(
      send('/graphql', { ':method': 'POST', 'content-type': 'application/json' }).end(
        '{"query":"{a}"}',
      ),
    ),
  ]);
  for (const size of [1, 1 << 16]) {
    const { lines, passed } = play(turns, { sizes: [size] });
    expect(passed).toEqual(sentIn(turns));
    expect(lines).toEqual([
      'GET /never: unanswered',
      'GET /feed: ok',
      'GET /bad: error',
      'GET /orders/{id}: ok',
      'POST /graphql a: ok',
    ]);
  }
});

it('fails gRPC calls without their effect, while a stream continues', async () => {
  const method = (name: string, isStream: boolean) => ({
    path: `/shop.v1.Orders/${name}`,
    ...{ requestStream: isStream, requestSerialize: Buffer.from, requestDeserialize: String },
    ...{ responseStream: isStream, responseSerialize: Buffer.from, responseDeserialize: String },
  });
  const service = { charge: method('Charge', false), echo: method('Echo', true) };
  const charges: string[] = [];
  const server = new grpc.Server();
  server.addService(service, {
    charge: ({ request }, done) => done(null, String(charges.push(request))),
    echo: (stream) => stream.pipe(stream),
  });
  const port = await promisify(server.bindAsync.bind(server))(
    '127.0.0.1:0',
    grpc.ServerCredentials.createInsecure(),
  );
  onTestFinished(() => server.forceShutdown());
  const { address, turns } = await proxyTo(port);
  const Client = grpc.makeGenericClientConstructor(service, 'Orders');
  const client = new Client(address, grpc.credentials.createInsecure(), {
    'grpc.enable_http_proxy': 0,
  });
  onTestFinished(() => client.close());
  const charge = promisify(client.charge.bind(client));
  const echo = client.echo().on('error', () => undefined);
  // Together, the discarded messages exceed the connection's window.
  for (let round = 0; round < 6; round++) {
    echo.write('a');
    expect(await once(echo, 'data')).toEqual(['a']);
    await expect(charge('FAILME'.repeat(4_000))).rejects.toMatchObject({
      code: grpc.status.UNAVAILABLE,
    });
  }
  await charge('b');
  expect(charges).toEqual(['b']);
  expect([...new Set(play(turns, { rejects: true }).lines)]).toEqual([
    'POST /shop.v1.Orders/Echo: ok',
    'POST /shop.v1.Orders/Charge: error',
    'POST /shop.v1.Orders/Charge: ok',
  ]);
});
