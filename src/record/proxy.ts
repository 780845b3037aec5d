// A streaming HTTP proxy on the loopback interface. It forwards everything to one address.

import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request,
  type ServerResponse,
} from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import type { Address } from '../runtime/types.ts';
import { copyBody, copyText } from './bodies.ts';
import type { Exchange } from './exchange.ts';
import { onFirstMessage } from './websocket.ts';
import type { WriteWatch } from './write-watch.ts';

const HEADER_BYTES_MAX = 2 ** 17;

export interface RecordingProxy {
  readonly url: string;
  /** Ends all connections, and reports the exchanges that were still open. */
  close(): Promise<void>;
}

export async function startProxy(
  target: Address,
  onExchange: (exchange: Exchange) => void,
  wire?: WriteWatch,
): Promise<RecordingProxy> {
  const sockets = new Set<Duplex>();
  const server = createServer(
    {
      requestTimeout: 0,
      keepAliveTimeout: 0,
      maxHeaderSize: HEADER_BYTES_MAX,
      shouldUpgradeCallback: mayUpgrade,
    },
    (incoming, outgoing) => {
      const end = wire?.begin();
      forward(target, incoming, outgoing, (exchange) =>
        onExchange({ ...exchange, writes: end?.() }),
      );
    },
  );
  server.on('connection', (socket) => {
    if (!sockets.has(socket)) sockets.add(socket.once('close', () => sockets.delete(socket)));
  });
  server.on('upgrade', (incoming, socket, rest) => {
    const head = headOf(incoming);
    socket.unshift(Buffer.concat([head, rest]));
    tunnel(socket, connect(target));
    socket.on(
      'data',
      onFirstMessage(head.length, () => onExchange(messagesOf(incoming))),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async close() {
      server.close();
      await Promise.all(
        [...sockets].map((socket) => new Promise((done) => socket.destroy().once('close', done))),
      );
    },
  };
}

/**
 * Java's clients offer HTTP/2 or TLS with ordinary requests, which a tunnel would not record. Node.js
 * consumes the body of a request, so one with a body cannot be tunnelled either.
 */
function mayUpgrade({ headers }: IncomingMessage): boolean {
  const hasBody = Number(headers['content-length']) > 0 || 'transfer-encoding' in headers;
  return !hasBody && !/^(h2c|tls)\b/i.test(headers.upgrade ?? '');
}

function withoutUpgrade(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const kept = ([name]: [string, unknown]): boolean =>
    !/^(connection|upgrade|http2-settings)$/.test(name);
  return Object.fromEntries(Object.entries(headers).filter(kept));
}

/** `Host` stays as it is, so that the application's redirects and links lead to the proxy. */
function forward(
  address: Address,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  onExchange: (exchange: Exchange) => void,
): void {
  const { method = 'GET', url: target = '/', headers } = incoming;
  const body = copyBody(incoming);
  let response: IncomingMessage | undefined;
  let text = (): string => '';
  const upstream = request({
    ...address,
    method,
    path: target,
    headers: headers.upgrade === undefined ? headers : withoutUpgrade(headers),
    // The application could close a reused connection just as a request is sent.
    agent: false,
    maxHeaderSize: HEADER_BYTES_MAX,
  });
  upstream.on('response', (received) => {
    response = received;
    text = copyText(received);
    outgoing.writeHead(received.statusCode ?? 502, received.rawHeaders).flushHeaders();
    received.on('error', () => outgoing.destroy()).pipe(outgoing);
  });
  upstream.on('error', () => {
    if (response === undefined) outgoing.destroy();
  });
  outgoing.on('close', () => {
    upstream.destroy();
    incoming.unpipe().resume();
    onExchange({
      ...{ method, target, headers },
      body: incoming.complete ? body() : null,
      status: response?.statusCode ?? 0,
      responseHeaders: response?.headers ?? {},
      responseBody: text(),
    });
  });
  incoming.pipe(upstream);
}

function messagesOf({ url: target = '/', headers }: IncomingMessage): Exchange {
  const response = { status: 101, responseHeaders: {}, responseBody: '' };
  return { method: 'WEBSOCKET', target, headers, body: Buffer.alloc(0), ...response };
}

function headOf({ method, url, headersDistinct }: IncomingMessage): Buffer {
  const lines = Object.entries(headersDistinct).flatMap(([name, values = []]) =>
    values.map((value) => `${name}: ${value}\r\n`),
  );
  return Buffer.from(`${method} ${url} HTTP/1.1\r\n${lines.join('')}\r\n`, 'latin1');
}

/** After an error, `pipeline` destroys both sockets, which is how their peers notice it. */
function tunnel(client: Duplex, server: Duplex): void {
  pipeline(client, server, () => undefined);
  pipeline(server, client, () => undefined);
}
