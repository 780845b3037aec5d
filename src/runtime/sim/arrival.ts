// A message comes to the end of its way: to a node, or (a reply) to a client.

import type { Message } from '../../node/types.ts';
import type { Held } from '../observation/message-trace.ts';
import type { SimEvent } from './event-queue.ts';
import type { Datagram } from './hold/types.ts';
import type { Life } from './life.ts';
import type { SimNode } from './sim-node.ts';
import { fateOf, reportMessage, type World } from './world.ts';

/** What a message passes at the end of its way, if it came over one. */
interface Way {
  /** A message has come to its end; false where it is stopped there. */
  arrive(id: number, message: Message): boolean;
}

export class Arrival implements SimEvent {
  readonly code = 2;
  cancelled = false;
  /** Whether a node has got it. */
  hasArrived = false;
  isLost = false;
  /** Set if a fault has held the message. */
  held: Held | undefined;
  readonly #world: World;
  readonly #id: number;
  readonly #message: Message;
  readonly #target: SimNode;
  /** Null if nothing can stop the message any more. */
  #link: Way | null;
  /**
   * The only life that may get it, where it came over a connection: a new life knows nothing of old
   * connections.
   */
  readonly #life: Life | null;

  constructor(
    world: World,
    id: number,
    message: Message,
    target: SimNode,
    link: Way | null,
    life: Life | null,
  ) {
    this.#world = world;
    this.#id = id;
    this.#message = message;
    this.#target = target;
    this.#link = link;
    this.#life = life;
  }

  happen(): void {
    const link = this.#link;
    this.#link = null;
    if (link !== null && !link.arrive(this.#id, this.#message)) return;
    const life = this.#life ?? this.#target.life;
    if (life === null || life.ended) {
      this.isLost = true;
      this.#report('lost', 'down');
      return;
    }
    if (life.hold(this)) return;
    const given = fateOf(this.#world, this.#id);
    if (given?.fate === 'discarded' && this.#world.scheduler.now >= (given.from ?? 0)) {
      this.isLost = true;
      this.#report('lost', 'loss');
      return;
    }
    if (this.#world.onMessage !== null) this.#report('received');
    this.hasArrived = true;
    life.receive(this.#message);
  }

  #report(event: 'received' | 'lost', reason?: string): void {
    const held = event === 'received' ? this.held : undefined;
    reportMessage(this.#world, event, this.#id, this.#message, reason, held);
  }
}

/** A message that a `hold` fault can deliver to any incarnation of its target. */
export function datagramOf(world: World, id: number, message: Message, target: SimNode): Datagram {
  const { src, dest } = message;
  const deliver: Datagram['deliver'] = (body, held) => {
    const arrival = new Arrival(world, id, { src, dest, body }, target, null, null);
    arrival.held = held;
    world.scheduler.after(0, arrival);
    return target.life !== null;
  };
  return { id, src, dest, body: message.body, deliver };
}
