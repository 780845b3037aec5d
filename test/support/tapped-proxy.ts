// A loopback proxy that relays connections to a server as a sweep does.

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { onTestFinished } from 'vitest';
import { createRealClock } from '../../src/base/clock.ts';
import { createRandom } from '../../src/base/random.ts';
import { NO_TLS_ATTEMPTS, TlsGate } from '../../src/run/points/calls/tls-gate.ts';
import type { HeldCall } from '../../src/runtime/abilities/points.ts';
import { LinkExchanges } from '../../src/runtime/links/link-exchanges.ts';
import { LinkGate } from '../../src/runtime/links/link-gate.ts';
import { joinSockets } from '../../src/runtime/sandbox/join-sockets.ts';

const FIRST_RUN = { exploration: NO_TLS_ATTEMPTS };

/** Without `isGated`, only the faults of `exchanges` apply, as in a run with random faults. */
export async function tappedProxy(serverPort: number, { isGated = true, spec = FIRST_RUN } = {}) {
  const [clock, random, link] = [createRealClock(), createRandom(1), { from: 'app', to: 'db' }];
  const exchanges = new LinkExchanges(random, !isGated);
  /** `name: status` of each answered call, except for those that manage a session. */
  const calls: string[] = [];
  const tlsRefusals: string[] = [];
  /** By name: what happens to the next such call, instead of its delivery. */
  const faults = new Map<string, (call: HeldCall) => void>();
  const notes: string[] = [];
  const tls = new TlsGate(
    spec,
    (to) => tlsRefusals.push(to),
    (text) => notes.push(text),
  );
  const call = (held: HeldCall): void => {
    const fault = faults.get(held.name);
    if (faults.delete(held.name)) fault(held);
    else if (!tls.take(held)) {
      held.send(false, (reply) => {
        if (held.role !== 'session') calls.push(`${held.name}: ${reply?.status}`);
      });
    }
  };
  const aborts: (() => void)[] = [];
  const options = { host: '127.0.0.1', allowHalfOpen: true, noDelay: true };
  const way = (source, target) => ({ source, target, link, speed: () => null });
  const server = createServer(options, (caller) => {
    const callee = connect({ ...options, port: serverPort });
    const ways = [way(caller, callee), way(callee, caller)] as const;
    const gate = isGated ? { ...link, connection: aborts.length, call } : undefined;
    aborts.push(joinSockets(new LinkGate(clock, random), ways, { clock, exchanges }, gate));
  });
  await once(server.listen(0, options.host), 'listening');
  onTestFinished(() => {
    for (const abort of aborts) abort();
    server.close();
  });
  return {
    port: server.address().port,
    calls,
    faults,
    exchanges,
    tlsRefusals,
    notes,
    plaintext: tls.plaintext,
  };
}
