// Holds one direction of a connection. The transport queues everything behind the held message, so
// only traffic on other connections overtakes it.

import type { HoldContext } from './context.ts';
import type { Receiver, Stamp } from './receiver.ts';
import type { Envelope, Resume } from './types.ts';

/** The receiver may be unable to change until it gets the message. */
const WAIT_MS_MAX = 1_000;
/** A held connection blocks its caller, so more of them would stop the load. */
const SAMPLED_AT_ONCE_MAX = 2;

interface HeldConnection {
  readonly message: Envelope;
  readonly receiver: Receiver;
  readonly stamp: Stamp;
  readonly heldAt: number;
  readonly resume: Resume;
  isScheduled: boolean;
}

export class HeldConnections {
  readonly #context: HoldContext;
  readonly #held = new Set<HeldConnection>();

  constructor(context: HoldContext) {
    this.#context = context;
  }

  offer(message: Envelope, receiver: Receiver, resume: Resume): boolean {
    const context = this.#context;
    if (!context.isSeparated(message) && !this.#samples(message)) return false;
    const stamp = receiver.stamp(message.id);
    const held = { message, receiver, stamp, heldAt: context.now, resume, isScheduled: false };
    this.#held.add(held);
    context.after(WAIT_MS_MAX, () => this.#schedule(held));
    return true;
  }

  /** Schedules the release of the connections whose first message has become stale. */
  changed(receiver: Receiver): void {
    for (const held of this.#held) {
      if (held.receiver === receiver && receiver.changeSince(held.stamp) !== null) {
        this.#schedule(held);
      }
    }
  }

  releaseAll(): void {
    for (const held of this.#held) this.#release(held);
  }

  #samples(message: Envelope): boolean {
    const context = this.#context;
    if (this.#held.size >= SAMPLED_AT_ONCE_MAX) return false;
    if (!context.samples(`connection ${message.dest} ${message.body.type}`)) return false;
    // Under a light load, a small percentage alone would often leave the fault without an effect.
    const isFirst = this.#held.size === 0 && Object.values(context.late).every((n) => n === 0);
    return isFirst ? context.rule.withholdPercent > 0 : context.withholds();
  }

  #schedule(held: HeldConnection): void {
    if (held.isScheduled) return;
    held.isScheduled = true;
    const context = this.#context;
    const attempt = (): void => {
      if (context.isSeparated(held.message)) context.after(context.drawDelayMs(), attempt);
      else this.#release(held);
    };
    context.after(context.drawDelayMs(), attempt);
  }

  #release(held: HeldConnection): void {
    this.#held.delete(held);
    this.#context.release(held.receiver.changeSince(held.stamp), held.heldAt, held.resume);
  }
}
