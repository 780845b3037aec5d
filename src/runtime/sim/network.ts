// Who is connected with whom: a link for every ordered pair of nodes, and a port for every client.

import { assert } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { Message, NodeId } from '../../node/types.ts';
import type { LinkState } from '../abilities/links.ts';
import type { Link } from '../faults.ts';
import { ClientLinks } from '../links/client-links.ts';
import { ClientPort } from './client-connection.ts';
import { SimLink } from './link.ts';
import type { SimNode } from './sim-node.ts';
import { reportMessage, type World } from './world.ts';

export class SimNetwork {
  readonly #world: World;
  readonly #random: Random;
  /** By sender, then receiver. A node has a link to itself too; faults never touch that one. */
  readonly #links = new Map<NodeId, Map<NodeId, SimLink>>();
  readonly #ports = new Map<string, ClientPort>();
  #hasForgotten = false;

  constructor(world: World, random: Random) {
    this.#world = world;
    this.#random = random;
  }

  /** Lays the links; to be called once. */
  attach(nodes: readonly SimNode[]): void {
    for (const { id: from } of nodes) {
      const links = nodes.map((target): [NodeId, SimLink] => {
        const random = this.#random.fork(`link ${from} ${target.id}`);
        return [target.id, new SimLink(this.#world, from, target, random)];
      });
      this.#links.set(from, new Map(links));
    }
  }

  /** The port for a new connection. It outlives connections, so that message ids do not repeat. */
  port(client: string): ClientPort {
    const port = this.#ports.get(client) ?? this.#createPort(client);
    this.#ports.set(client, port);
    port.usedAt = this.#world.scheduler.now;
    return port;
  }

  #createPort(client: string): ClientPort {
    return new ClientPort(client, this.#world, this.#random.fork(`client ${client}`));
  }

  /** See `ForgetClients`. */
  forgetClients(clients: ReadonlySet<string>, idleSince: number): void {
    this.#hasForgotten = true;
    for (const client of clients) {
      if (this.#ports.get(client)?.isIdleSince(idleSince)) this.#ports.delete(client);
    }
  }

  /** What carries the messages that a node sends, once the links are laid. */
  routeFrom(node: NodeId): (message: Message, latencyNs?: number) => void {
    const links = this.#links.get(node);
    assert(links !== undefined, `${node} is a node of this cluster`);
    return (message, latencyNs) => {
      this.#world.sends?.sent(node, message.dest, message.body.type);
      const link = links.get(message.dest);
      if (link === undefined) this.#toClient(message);
      else link.send(message, latencyNs);
    };
  }

  #toClient(message: Message): void {
    const port = this.#ports.get(message.dest);
    if (port !== undefined) {
      port.reply(message);
      return;
    }
    if (this.#hasForgotten && ClientLinks.isClient(message.dest)) {
      // Faults and the message log see a reply to a retired client, forgotten or not.
      this.#createPort(message.dest).reply(message);
      return;
    }
    const id = this.#world.messages++;
    reportMessage(this.#world, 'lost', id, message, 'unknown destination');
  }

  setLinks(states: readonly LinkState[]): void {
    const wanted = new Map(states.map((state) => [`${state.from} ${state.to}`, state]));
    for (const links of this.#links.values()) {
      for (const link of links.values()) {
        if (link.from === link.to) continue;
        link.setFault(wanted.get(`${link.from} ${link.to}`) ?? null);
      }
    }
  }

  link({ from, to }: Link): SimLink {
    const link = this.#links.get(from)?.get(to);
    assert(link !== undefined, `${from} and ${to} are nodes of this cluster`);
    return link;
  }
}
