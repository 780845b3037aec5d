// Counts the messages of a run. Counterpart: maelstrom.net.checker.

import type { Message } from '../../node/types.ts';
import type { MessageCounts } from '../abilities/messages.ts';
import { ClientLinks } from '../links/client-links.ts';

/** The harness's own end of each node's pipes; what goes over it is no message of the system's. */
export const HARNESS = 'ordeal';

/** The harness counts as a client, because Maelstrom sends `init` and `topology` from clients. */
export function involvesClient({ src, dest }: Message): boolean {
  return isClient(src) || isClient(dest);
}

function isClient(name: string): boolean {
  return name === HARNESS || name === 'monitor' || ClientLinks.isClient(name);
}

export class MessageCounter {
  readonly #clients = { sent: 0, received: 0 };
  readonly #servers = { sent: 0, received: 0 };

  /** The tally that a message belongs to. */
  tallyOf(message: Message): { sent: number; received: number } {
    return involvesClient(message) ? this.#clients : this.#servers;
  }

  get counts(): MessageCounts {
    return { clients: { ...this.#clients }, servers: { ...this.#servers } };
  }
}
