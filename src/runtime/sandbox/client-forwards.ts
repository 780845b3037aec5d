// Faults on the connections of clients to servers that are not Ordeal's: each client reaches each
// port of each node through a forwarder of its own, here in the harness. Counterpart for nodes that
// speak in messages: src/runtime/client-links.ts.

import { createConnection, createServer, type Server, type Socket } from 'node:net';
import type { Clock } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { LinkState } from '../abilities/links.ts';
import type { Address } from '../abilities/servers.ts';
import { ClientLinks } from '../client-links.ts';
import type { Link } from '../faults.ts';
import { LinkGate } from '../link-gate.ts';
import { joinSockets } from './join-sockets.ts';

export class ClientForwards {
  readonly gate: LinkGate;
  /** See `Servers.lastSent`. */
  readonly lastSent = new Map<string, number>();
  readonly #clock: Clock;
  readonly #servers = new Map<string, Promise<Server>>();
  readonly #open = new Map<Socket, Link>();
  #states: readonly LinkState[] = [];

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    // TCP connects again in its own time.
    this.gate = new LinkGate(clock, random, 0);
  }

  /** Where this client is to connect to reach `target`. Others than clients go there directly. */
  async endpoint(client: string, node: NodeId, target: Address): Promise<Address> {
    if (!ClientLinks.isClient(client)) return target;
    const key = `${client} ${node} ${target.port}`;
    const opening = this.#servers.get(key) ?? this.#listen({ from: client, to: node }, target);
    this.#servers.set(key, opening);
    const address = (await opening).address();
    return { host: '127.0.0.1', port: typeof address === 'object' ? (address?.port ?? 0) : 0 };
  }

  #listen(out: Link, target: Address): Promise<Server> {
    const server = createServer({ noDelay: true, allowHalfOpen: true }, (near) => {
      this.#open.set(near, out);
      near.once('close', () => this.#open.delete(near));
      near.on('data', () => this.lastSent.set(out.from, this.#clock.now()));
      const far = createConnection({ ...target, noDelay: true, allowHalfOpen: true });
      const back: Link = { from: out.to, to: out.from };
      joinSockets(this.gate, [
        { source: near, target: far, link: out, speed: () => this.#stateOf(out) },
        { source: far, target: near, link: back, speed: () => this.#stateOf(back) },
      ]);
    });
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(0, '127.0.0.1', () => resolve(server));
    });
  }

  #stateOf({ from, to }: Link): LinkState | undefined {
    return this.#states.find((state) => state.from === from && state.to === to);
  }

  /** What is cut or lost is sent again by TCP: it comes once the link is whole. */
  setLinks(states: readonly LinkState[]): void {
    this.#states = states.filter((state) => ClientLinks.owns(state));
    this.gate.setLinks(
      this.#states.map((state) =>
        state.cut ? { ...state, cut: false, clogged: true } : { ...state, lossPercent: 0 },
      ),
    );
  }

  /** The connections that clients have open, each once. */
  list(): readonly Link[] {
    const links = new Map(
      [...this.#open.values()].map((link) => [`${link.from} ${link.to}`, link]),
    );
    return [...links.values()];
  }

  /** Ends every connection. */
  async close(): Promise<void> {
    for (const socket of this.#open.keys()) socket.destroy();
    for (const server of this.#servers.values()) (await server.catch(() => null))?.close();
  }
}
