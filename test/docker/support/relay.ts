// A socket that leads to the real engine. It can be cut, while the real engine keeps running, and
// it can split writes, as the socket proxies of other engines do.

import { createConnection, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { Transform } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Engine, openEngine } from '../../../src/runtime/docker/engine/engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export interface Relay {
  readonly engine: Engine;
  /** From now on nobody answers. */
  cut(): void;
  /** Cleanly closes the connections whose last request matches, and returns their number. */
  drop(request: RegExp): number;
}

export async function startRelay(target: Engine, { splitsWrites = false } = {}): Promise<Relay> {
  const folder = temporaryFolder('relay');
  const path = join(folder, 'docker.sock');
  const sockets = new Set<Socket>();
  const requests = new Map<Socket, string>();
  const server = createServer({ allowHalfOpen: true }, (near) => {
    const far = dial(target.address);
    near.on(
      'data',
      (chunk) => /^(GET|POST) /.test(`${chunk.subarray(0, 5)}`) && requests.set(near, `${chunk}`),
    );
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(one);
      (splitsWrites ? one.pipe(splitter()) : one).pipe(other);
      one.on('error', () => other.destroy());
      one.on('close', () => sockets.delete(one));
    }
  });
  await new Promise<void>((resolve) => server.listen(path, resolve));
  return {
    engine: await openEngine({ kind: 'socket', path, source: 'a test' }),
    drop(request) {
      const found = [...sockets].filter((one) => request.test(requests.get(one) ?? ''));
      for (const socket of found) socket.destroy();
      return found.length;
    },
    cut() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Long enough for the engine to act on the headers of a request before its body arrives. */
const BODY_DELAY_MS = 20;

/** Passes each chunk on in two writes: HTTP headers and the rest, or else two halves. */
function splitter(): Transform {
  return new Transform({
    async transform(chunk: Buffer, _, done) {
      const headersEnd = chunk.indexOf('\r\n\r\n');
      const at = headersEnd < 0 ? Math.ceil(chunk.length / 2) : headersEnd + 4;
      if (at === chunk.length) return done(null, chunk);
      this.push(chunk.subarray(0, at));
      await sleep(headersEnd < 0 ? 1 : BODY_DELAY_MS);
      done(null, chunk.subarray(at));
    },
  });
}

/** `unix:///path` or `tcp://host:port`. */
function dial(address: string): Socket {
  if (address.startsWith('unix://')) {
    return createConnection({ path: address.slice('unix://'.length), allowHalfOpen: true });
  }
  const { hostname, port } = new URL(address);
  return createConnection({ host: hostname, port: Number(port), allowHalfOpen: true });
}
