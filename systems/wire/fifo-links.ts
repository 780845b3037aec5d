// Links on which everything arrives, once and in order, however often messages are lost, doubled or
// overtaken, and however often nodes crash: what many algorithms take for granted. Messages have
// numbers, are sent until the other side says that it has them, and are part of the node's state.

import { extended } from '../../src/base/json.ts';
import type { Body, Message, NodeEnv, NodeId } from '../../src/node/types.ts';

const TICK_MS = 100;
/** Ticks without a sign of the other side after which messages are sent again: 1, 2, 4, 8, 16 … */
const TICKS_MAX = 8;
/** Messages that are under way on a link at one time. */
const WINDOW = 64;

type Waiting = {
  readonly body: Body;
  readonly arrived?: () => void;
};

interface Link {
  /** How many messages the other side has. */
  arrived: number;
  /** Those after that, in order. */
  waiting: Waiting[];
  /** How many messages may leave: the disk has them. */
  released: number;
  /** How many have left, not counting those that are to leave again. */
  sent: number;
  /** Ticks since the other side last had a message more. */
  ticks: number;
  received: number;
  /** How many the other side knows to have come: the disk has what they changed. */
  told: number;
  /** What came before its turn, by number. */
  readonly early: Map<number, Body>;
}

/** By node: how many arrived there, those that did not yet, and how many came from there. */
export type LinksState = {
  readonly [node: NodeId]: {
    readonly arrived: number;
    readonly waiting: readonly Body[];
    readonly received: number;
  };
};

export interface LinksOptions {
  /** Messages of links that had another one before are thrown away; 0 unless given. */
  readonly generation?: number;
  /** A message came in; what it changes is part of the same state as the link. */
  deliver(from: NodeId, body: Body): void;
  /** The node's state was changed; calls back once the disk has it. */
  changed(act: () => void): void;
}

export class FifoLinks {
  readonly #env: NodeEnv;
  readonly #options: LinksOptions;
  readonly #links: ReadonlyMap<NodeId, Link>;
  readonly #generation: number;
  #isOpen = true;

  constructor(env: NodeEnv, options: LinksOptions) {
    this.#env = env;
    this.#options = options;
    this.#generation = options.generation ?? 0;
    this.#links = new Map(
      env.peers.map((peer) => [
        peer,
        {
          ...{ arrived: 0, waiting: [], released: 0, sent: 0, ticks: 0 },
          ...{ received: 0, told: 0, early: new Map() },
        },
      ]),
    );
  }

  /** Nothing is sent any more. */
  close(): void {
    this.#isOpen = false;
  }

  /** Called once, with what the last life left. */
  start(state: LinksState = {}): void {
    for (const [peer, link] of this.#links) {
      const { arrived = 0, waiting = [], received = 0 } = state[peer] ?? {};
      const released = arrived + waiting.length;
      Object.assign(link, { arrived, received, told: received, released, sent: arrived });
      link.waiting = waiting.map((body) => ({ body }));
    }
    this.#tick();
  }

  state(): LinksState {
    return Object.fromEntries(
      [...this.#links].map(([peer, { arrived, waiting, received }]) => [
        peer,
        { arrived, waiting: waiting.map(({ body }) => body), received },
      ]),
    );
  }

  /** `arrived` is called once the other side has it; not after a crash. */
  send(to: NodeId, body: Body, arrived?: () => void): void {
    const link = this.#links.get(to);
    if (link === undefined) return;
    link.waiting.push(arrived === undefined ? { body } : { body, arrived });
    const number = link.arrived + link.waiting.length;
    this.#options.changed(() => {
      link.released = Math.max(link.released, number);
      this.#transmit(to, link);
    });
  }

  /** Whether the message was one of a link; anything else is left to the node. */
  receive({ src, body }: Message): boolean {
    const link = this.#links.get(src);
    const { link: generation, number, arrived } = body;
    if (link === undefined || generation === undefined) return false;
    if (generation !== this.#generation) return true;
    if (typeof arrived === 'number') this.#note(src, link, arrived);
    else this.#take(src, link, Number(number), body);
    return true;
  }

  #take(src: NodeId, link: Link, number: number, body: Body): void {
    const before = link.received;
    if (number > before) link.early.set(number, body);
    else if (this.#env.bugs.has('delivered-twice')) this.#options.deliver(src, body);
    for (let next = link.early.get(link.received + 1); next !== undefined;) {
      link.received++;
      link.early.delete(link.received);
      this.#options.deliver(src, next);
      next = link.early.get(link.received + 1);
    }
    const { received } = link;
    if (received === before) this.#tell(src, link);
    else {
      this.#options.changed(() => {
        link.told = Math.max(link.told, received);
        this.#tell(src, link);
      });
    }
  }

  #tell(peer: NodeId, { told }: Link): void {
    this.#env.send(peer, { type: 'arrived', link: this.#generation, arrived: told });
  }

  #note(peer: NodeId, link: Link, arrived: number): void {
    while (link.arrived < arrived) {
      const first = link.waiting.shift();
      link.arrived++;
      link.ticks = 0;
      first?.arrived?.();
    }
    this.#transmit(peer, link);
  }

  #transmit(peer: NodeId, link: Link): void {
    const until = Math.min(link.released, link.arrived + WINDOW);
    link.sent = Math.max(link.sent, link.arrived);
    while (link.sent < until) {
      const next = link.waiting[link.sent - link.arrived];
      link.sent++;
      const envelope = { link: this.#generation, number: link.sent };
      if (next !== undefined) this.#env.send(peer, extended(next.body, envelope));
    }
  }

  #tick(): void {
    if (!this.#isOpen) return;
    this.#env.clock.setTimer(TICK_MS, () => this.#tick());
    let waiting = 0;
    for (const [peer, link] of this.#links) {
      waiting += link.waiting.length;
      if (link.waiting.length === 0) continue;
      link.ticks++;
      const isPower = (link.ticks & (link.ticks - 1)) === 0;
      if (!isPower && link.ticks % TICKS_MAX !== 0) continue;
      link.sent = link.arrived;
      this.#transmit(peer, link);
    }
    this.#env.metrics.set('messages_waiting', waiting);
  }
}
