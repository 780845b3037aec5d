// Chooses the server for a client: the primary, or the home node if every member takes writes.

import type { Links } from 'ordeal';
import { type Connection, connect } from './connection.ts';
import { isLeaderless, statusOf } from './status.ts';

export class Router {
  readonly #links: Links;
  #staysHome: boolean;

  constructor(links: Links, staysHome: boolean = links.nodes.length === 1) {
    this.#links = links;
    this.#staysHome = staysHome;
  }

  /** Tries the home node first, so that each of two primaries gets clients. */
  async connect(signal: AbortSignal, timeoutMs?: number): Promise<Connection> {
    const { home, nodes } = this.#links;
    if (this.#staysHome) return connect(this.#links, home, signal, timeoutMs);
    let firstError: unknown;
    for (const node of new Set([home, ...nodes])) {
      let connection: Connection | undefined;
      try {
        connection = await connect(this.#links, node, signal, timeoutMs);
        const status = await statusOf(connection);
        this.#staysHome = isLeaderless(status);
        if (this.#staysHome ? node === home : status.role === 'primary') return connection;
      } catch (error) {
        firstError ??= error;
      }
      connection?.close();
      if (this.#staysHome) break;
    }
    throw firstError ?? Object.assign(new Error('no primary'), { code: 'ECONNREFUSED' });
  }
}
