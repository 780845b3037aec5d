// Polls whether a server listens, without filling its accept queue. The kernel completes a handshake
// at once, but the server may need a new process for each connection, as PostgreSQL does. On a busy
// host, probes could arrive faster than that, and the connections of other services would time out
// behind them. Those services would then never become ready, so the polling would never end.

import { createConnection, type Socket } from 'node:net';
import { type Clock, createRealClock } from '../../base/clock.ts';
import type { Address } from '../abilities/servers.ts';

/** A server may keep a connection open after it has stopped listening. */
const PENDING_MS_MAX = 2_000;
/** Closes the last probe of a server that has disappeared with its network. */
const IDLE_MS = 60_000;

export class PortProbe {
  readonly #clock: Clock;
  /** By address, the connection that the server has not closed yet. */
  readonly #pending = new Map<string, { readonly socket: Socket; readonly until: number }>();

  constructor(clock: Clock = createRealClock()) {
    this.#clock = clock;
  }

  /** A connection that is still queued is proof enough, because a closing listener resets it. */
  isListening(address: Address, timeoutMs: number): Promise<boolean> {
    const key = `${address.host}:${address.port}`;
    if (this.#clock.now() < (this.#pending.get(key)?.until ?? 0)) return Promise.resolve(true);
    return new Promise((resolve) => {
      const socket = createConnection({ ...address, timeout: timeoutMs });
      const close = (): void => {
        socket.destroy();
        if (this.#pending.get(key)?.socket === socket) this.#pending.delete(key);
        resolve(false);
      };
      for (const event of ['timeout', 'error', 'end']) socket.on(event, close);
      socket.once('connect', () => {
        this.#pending.get(key)?.socket.destroy();
        this.#pending.set(key, { socket, until: this.#clock.now() + PENDING_MS_MAX * 1e6 });
        socket.setTimeout(IDLE_MS).unref().resume().end();
        resolve(true);
      });
    });
  }
}
