// Faults on the connections of clients to servers that are not Ordeal's: each client reaches each
// port of each node through a forwarder of its own, here in the harness. Counterpart for nodes that
// speak in messages: src/runtime/links/client-links.ts.

import { createConnection, type Socket } from 'node:net';
import type { Clock } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import { ALL_CLIENTS } from '../../system/node-names.ts';
import type { ExchangeCounts, ExchangeFault } from '../abilities/exchanges.ts';
import type { LinkActivity, LinkState } from '../abilities/links.ts';
import { CLIENT, type HeldCall } from '../abilities/points.ts';
import type { Address } from '../abilities/servers.ts';
import type { Link } from '../faults.ts';
import { ClientLinks } from '../links/client-links.ts';
import { LinkExchanges } from '../links/link-exchanges.ts';
import { LinkGate } from '../links/link-gate.ts';
import { joinSockets } from './join-sockets.ts';
import { PROBE_PORT } from './prober.ts';
import { LOOPBACK, SwitchedListener } from './switched-listener.ts';

interface Forwarder {
  readonly client: string;
  readonly node: NodeId;
  readonly target: () => Address;
  readonly listener: Promise<SwitchedListener>;
  /** Chunks of data in either direction, and connections that a fault reset. */
  uses: number;
}

/** A node whose listening ports are reported. */
interface Followed {
  /** The node's port to which a target leads; another number behind the tunnel. */
  readonly portBehind: (target: Address) => number;
  /** Resolves once `ports` is up to date. */
  readonly refresh: () => Promise<void>;
  ports: readonly number[];
}

export class ClientForwards {
  readonly gate: LinkGate;
  /** See `Servers.lastSent`. */
  readonly lastSent = new Map<string, number>();
  /** See `LinkExchanges.decodes`. Set it before the first connection. */
  decodesCalls = false;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #mayMove: boolean;
  readonly #onCall: ((call: HeldCall) => void) | undefined;
  readonly #forwarders = new Map<string, Forwarder>();
  readonly #followed = new Map<NodeId, Followed>();
  readonly #exchanges = new Map<NodeId, LinkExchanges>();
  readonly #open = new Map<Socket, Link>();
  /** The sockets to the nodes; a half-open one outlives that of its client. */
  readonly #upstream = new Set<Socket>();
  #states: readonly LinkState[] = [];
  #connections = 0;

  /** If nodes `mayMove`, hooks and observations use forwarders too, which no fault affects. */
  constructor(clock: Clock, random: Random, mayMove = false, onCall?: (call: HeldCall) => void) {
    this.#onCall = onCall;
    this.#mayMove = mayMove;
    this.#clock = clock;
    this.#random = random;
    // TCP connects again in its own time.
    this.gate = new LinkGate(clock, random, 0);
  }

  /** Where this client connects to reach the named port, whose current address `target` returns. */
  async endpoint(
    client: string,
    node: NodeId,
    port: string,
    target: () => Address,
  ): Promise<Address> {
    await this.catchUp(node, target());
    if (!ClientLinks.isClient(client) && !this.#mayMove) return target();
    const key = `${client} ${node} ${port}`;
    const forwarder: Forwarder = this.#forwarders.get(key) ?? {
      client,
      node,
      target,
      uses: 0,
      listener: SwitchedListener.onFreePort((near) => this.#join(near, forwarder)),
    };
    this.#forwarders.set(key, forwarder);
    await this.#switch(forwarder);
    return { host: LOOPBACK, port: (await forwarder.listener).port };
  }

  /** Opens the forwarders to a port that has opened since the last report. */
  async catchUp(node: NodeId, target: Address): Promise<void> {
    if (!this.#listens(node, target)) await this.#followed.get(node)?.refresh();
  }

  /** From now on, clients are refused at the ports that `setListening` does not list. */
  follow(node: NodeId, followed: Omit<Followed, 'ports'>): void {
    this.#followed.set(node, { ...followed, ports: [] });
  }

  async setListening(node: NodeId, ports: readonly number[]): Promise<void> {
    const followed = this.#followed.get(node);
    if (followed !== undefined) followed.ports = ports.filter((port) => port !== PROBE_PORT);
    const forwarders = [...this.#forwarders.values()].filter((one) => one.node === node);
    await Promise.all(forwarders.map((forwarder) => this.#switch(forwarder)));
  }

  async #switch({ node, target, listener }: Forwarder): Promise<void> {
    await (await listener).set(this.#listens(node, target()));
  }

  #listens(node: NodeId, target: Address): boolean {
    const followed = this.#followed.get(node);
    return followed?.ports.includes(followed.portBehind(target)) ?? true;
  }

  #join(near: Socket, forwarder: Forwarder): void {
    const out: Link = { from: forwarder.client, to: forwarder.node };
    const far = createConnection({ ...forwarder.target(), noDelay: true, allowHalfOpen: true });
    this.#open.set(near, out);
    this.#upstream.add(far);
    near.once('close', () => this.#open.delete(near));
    far.once('close', () => this.#upstream.delete(far));
    const isClient = ClientLinks.isClient(out.from);
    if (isClient) near.on('data', () => this.lastSent.set(out.from, this.#clock.now()));
    const back: Link = { from: out.to, to: out.from };
    for (const socket of [near, far]) socket.on('data', () => forwarder.uses++);
    near.once('close', () => {
      if ([out, back].some((link) => this.#stateOf(link)?.resetEveryMs)) forwarder.uses++;
    });
    const call = isClient ? this.#onCall : undefined;
    joinSockets(
      this.gate,
      [
        { source: near, target: far, link: out, speed: () => this.#stateOf(out) },
        { source: far, target: near, link: back, speed: () => this.#stateOf(back) },
      ],
      {
        clock: this.#clock,
        exchanges: isClient ? this.#exchangesWith(out.to) : new LinkExchanges(this.#random),
      },
      call && { from: CLIENT, to: out.to, connection: ++this.#connections, call },
    );
  }

  /** One entry for each forwarder. */
  activity(): readonly LinkActivity[] {
    return [...this.#forwarders.values()].map(({ client, node, uses }) => ({
      from: client,
      to: node,
      count: uses,
    }));
  }

  /** Of all clients together. */
  counts(node: NodeId, fault: ExchangeFault): ExchangeCounts {
    return this.#exchangesWith(node).counts(fault);
  }

  #exchangesWith(node: NodeId): LinkExchanges {
    const exchanges =
      this.#exchanges.get(node) ??
      new LinkExchanges(this.#random.fork(`exchanges ${node}`), this.decodesCalls);
    this.#exchanges.set(node, exchanges);
    return exchanges;
  }

  #stateOf({ from, to }: Link): LinkState | undefined {
    return this.#states.find((state) => state.from === from && state.to === to);
  }

  /** What is cut or lost is sent again by TCP: it comes once the link is whole. */
  setLinks(states: readonly LinkState[]): void {
    this.#states = states.filter((state) => ClientLinks.owns(state));
    const called = this.#states.filter(({ from }) => from === ALL_CLIENTS).map(({ to }) => to);
    for (const to of new Set([...this.#exchanges.keys(), ...called])) {
      this.#exchangesWith(to).set(this.#stateOf({ from: ALL_CLIENTS, to })?.exchanges ?? []);
    }
    this.gate.setLinks(
      // The gate carries pieces of a byte stream, which it must neither repeat nor swap.
      this.#states.map(({ duplicatePercent: _copies, reorderPercent: _swaps, ...state }) =>
        state.cut ? { ...state, cut: false, clogged: true } : { ...state, lossPercent: 0 },
      ),
    );
  }

  /** The connections that clients have open, each once. */
  list(): readonly Link[] {
    const links = new Map(
      [...this.#open.values()]
        .filter(({ from }) => ClientLinks.isClient(from))
        .map((link) => [`${link.from} ${link.to}`, link]),
    );
    return [...links.values()];
  }

  /** Closes the forwarders of these clients: see `ForgetClients`. Each holds three descriptors. */
  async forget(clients: ReadonlySet<string>, idleSince: number): Promise<void> {
    const idle = new Set([...clients].filter((one) => (this.lastSent.get(one) ?? 0) < idleSince));
    for (const { from } of this.#open.values()) idle.delete(from);
    for (const client of idle) this.lastSent.delete(client);
    this.gate.forget(idle);
    const unused = [...this.#forwarders].filter(([, { client }]) => idle.has(client));
    for (const [key] of unused) this.#forwarders.delete(key);
    for (const [, { listener }] of unused) await (await listener.catch(() => null))?.close();
  }

  /** Ends every connection. */
  async close(): Promise<void> {
    this.#followed.clear();
    for (const { listener } of this.#forwarders.values()) {
      await (await listener.catch(() => null))?.close();
    }
    this.#forwarders.clear();
    for (const socket of [...this.#open.keys(), ...this.#upstream]) socket.destroy();
  }
}
