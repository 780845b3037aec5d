// Finds out whether a port uses TLS, if a driver reports only a closed or silent connection.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { createRealClock, within } from '../../base/clock.ts';
import type { Address } from '../../runtime/types.ts';
import {
  type AccessProblem,
  accessProblemOf,
  CLIENT_WITHOUT_TLS,
  SERVER_WITHOUT_TLS,
} from './access-problem.ts';
import type { TlsOptions } from './settings.ts';

/** Enough for a handshake with another continent. */
const PROBE_MS = 1_500;
/** An error of Redis, or an HTTP response. An HTTPS server may send a 400 without TLS. */
const PLAIN_REPLY = /^(-[A-Z]|HTTP\/1\.\d (?!400))/;

/** Sends no login. Null if the result is inconclusive. */
export async function probeTls(
  address: Address,
  tls: TlsOptions | undefined,
): Promise<AccessProblem | null> {
  if (tls === undefined) {
    const result = await first(
      connectTls({ ...address, rejectUnauthorized: true }),
      'secureConnect',
    );
    const problem = accessProblemOf(result);
    const hasCertificate = problem !== null && problem.hint !== SERVER_WITHOUT_TLS.hint;
    return result === undefined || hasCertificate ? CLIENT_WITHOUT_TLS : null;
  }
  // In TLS 1.3, a client's certificate is refused after the handshake, and a write can hide the alert.
  const problem = accessProblemOf(await first(connectTls({ ...address, ...tls }), 'session'));
  if (problem !== null) return problem;
  const socket = connect(address);
  socket.write('GET / HTTP/1.0\r\n\r\n');
  const reply = await first(socket, 'data');
  return Buffer.isBuffer(reply) && PLAIN_REPLY.test(String(reply)) ? SERVER_WITHOUT_TLS : null;
}

/** Resolves to the event's argument or to an error, and closes the socket. */
function first(socket: Socket, event: string): Promise<unknown> {
  socket.on('error', () => undefined);
  return within(createRealClock(), PROBE_MS, async () => (await once(socket, event))[0])
    .catch((error: unknown) => error)
    .finally(() => socket.destroy());
}
