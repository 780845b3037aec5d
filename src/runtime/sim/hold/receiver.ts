// Tracks the changes of one node that make the messages held for it stale.

import type { ReceiverChange } from '../../observation/message-trace.ts';
import type { Envelope } from './types.ts';

/** The state of a receiver when a message was held. */
export interface Stamp {
  readonly id: number;
  readonly restarts: number;
  readonly roleChanges: number;
}

export class Receiver {
  restarts = 0;
  roleChanges = 0;
  readonly #latest = new Map<string, { readonly id: number; readonly type: string }>();
  #answeredId = -1;

  received({ id, src, body }: Envelope): void {
    this.#latest.set(src, { id, type: body.type });
  }

  /** Any message to a peer counts as the answer to its latest one, whose type is returned. */
  answer(peer: string): string | undefined {
    const request = this.#latest.get(peer);
    this.#answeredId = Math.max(this.#answeredId, request?.id ?? -1);
    return request?.type;
  }

  stamp(id: number): Stamp {
    return { id, restarts: this.restarts, roleChanges: this.roleChanges };
  }

  /** The most significant change; null if the message is not stale yet. */
  changeSince({ id, restarts, roleChanges }: Stamp): ReceiverChange | null {
    if (this.restarts > restarts) return 'restart';
    if (this.roleChanges > roleChanges) return 'role-change';
    return this.#answeredId > id ? 'later-request' : null;
  }
}
