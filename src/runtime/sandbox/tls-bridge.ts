// Holds one TLS session with each end of a relayed connection, so that its call tap sees plain text.

import { Duplex } from 'node:stream';
import { connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { BridgeTls, TappedEnd, TlsEnd } from '../calls/call-tap.ts';
import { createSelfSigned } from './self-signed.ts';

/** Created at first use. The key stays in memory. */
let contexts: Readonly<Record<'server' | 'client', SecureContext>> | undefined;

export const bridgeTls: BridgeTls = ({ caller, callee }, receive) => {
  contexts ??= {
    server: createSecureContext(createSelfSigned('Ordeal')),
    client: createSecureContext({ ca: [] }),
  };
  const { server, client } = contexts;
  const onFailure = (): void => {
    caller.reset();
    callee.reset();
  };
  return {
    caller: encrypt(caller, {
      start: (wire) => new TLSSocket(wire, { isServer: true, secureContext: server }),
      onData: (bytes) => receive('caller', bytes),
      onFailure,
    }),
    callee: encrypt(callee, {
      // No check is lost: a caller that verifies certificates refuses Ordeal's, and sends no data.
      start: (socket) => connect({ socket, secureContext: client, rejectUnauthorized: false }),
      onData: (bytes) => receive('callee', bytes),
      onFailure,
    }),
  };
};

interface Session {
  start(wire: Duplex): TLSSocket;
  onData(bytes: Buffer): void;
  onFailure(): void;
}

function encrypt(end: TappedEnd, { start, onData, onFailure }: Session): TlsEnd {
  const wire = new Duplex({
    read: () => undefined,
    write(bytes: Buffer, _encoding, done) {
      end.write(bytes);
      done();
    },
  });
  const socket = start(wire).on('data', onData).on('error', onFailure).on('close', onFailure);
  let isEstablished = false;
  socket.once('secure', () => {
    isEstablished = true;
  });
  let written: Promise<unknown> = Promise.resolve();
  // Writes wait for the handshake, which may never finish.
  const afterWrites = (callback: () => void): void =>
    isEstablished ? void written.then(callback) : callback();
  return {
    ...end,
    write(bytes) {
      written = new Promise((resolve) => socket.write(bytes, resolve));
    },
    end: () => afterWrites(() => end.end()),
    afterWrites,
    decrypt: (bytes) => void wire.push(bytes),
    close: () => void socket.off('close', onFailure).destroy(),
  };
}
