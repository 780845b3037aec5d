// The node's end of a client's connection. Requests wait here, in order, while a fault holds one.

import type { Message } from '../../../node/types.ts';
import type { Held } from '../../observation/message-trace.ts';
import { reportMessage, type World } from '../world.ts';

type Deliver = (id: number, message: Message, held: Held | undefined) => void;

export class RequestQueue {
  readonly #world: World;
  readonly #deliver: Deliver;
  readonly #waiting: { readonly id: number; readonly message: Message }[] = [];
  #isClosed = false;
  /** Held requests were discarded, so those behind them must not arrive either. */
  #hasGap = false;

  constructor(world: World, deliver: Deliver) {
    this.#world = world;
    this.#deliver = deliver;
  }

  /** Returns false if the request has to wait. */
  arrive(id: number, message: Message): boolean {
    if (this.#hasGap) {
      reportMessage(this.#world, 'lost', id, message, 'reset');
      return false;
    }
    if (this.#isClosed) return true;
    const waits =
      this.#waiting.length > 0 ||
      this.#world.holds?.holdsConnection({ id, ...message }, (held) => this.#resume(held)) === true;
    if (waits) this.#waiting.push({ id, message });
    return !waits;
  }

  close(): void {
    this.#isClosed = true;
    this.#hasGap = this.#waiting.length > 0;
    for (const { id, message } of this.#waiting.splice(0)) {
      reportMessage(this.#world, 'lost', id, message, 'reset');
    }
  }

  #resume(held: Held): boolean {
    for (const [index, { id, message }] of this.#waiting.splice(0).entries()) {
      this.#deliver(id, message, index === 0 ? held : undefined);
    }
    return !this.#isClosed;
  }
}
