// Hands what a socket received to its process, in order, and in an event of its own. Segments that
// are ready at the same time become one read, because TCP keeps no message boundaries.

import { type Scheduler, scheduleForHarness } from '../scheduler.ts';
import { joinBytes } from './join-bytes.ts';
import type { SocketHandler } from './types.ts';

type Notice = (handler: SocketHandler) => void;

export class Inbox {
  /** Null before the socket is accepted, and after the process has closed it. */
  handler: SocketHandler | null = null;
  readonly #scheduler: Scheduler;
  readonly #items: (Uint8Array[] | Notice)[] = [];

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  add(item: Uint8Array | Notice): void {
    const last = this.#items.at(-1);
    if (last === undefined) scheduleForHarness(this.#scheduler, 0, () => this.#deliver());
    if (typeof item === 'function') this.#items.push(item);
    else if (Array.isArray(last)) last.push(item);
    else this.#items.push([item]);
  }

  #deliver(): void {
    for (const item of this.#items.splice(0)) {
      if (this.handler === null) return;
      if (Array.isArray(item)) this.handler.data(joinBytes(item));
      else item(this.handler);
    }
  }
}
