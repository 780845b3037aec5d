// One end of a channel between two nodes: what is sent arrives once and in order, though messages
// are lost, doubled and reordered, as long as both ends live. Protocols that were made for TCP
// stand on this.
//
// Messages have numbers. Each end tells with every heartbeat which of them it lacks, and only those
// are sent again: a slow link is not kept busy with what is still on its way.

import { extended, type Json } from '../../src/base/json.ts';
import type { Body, NodeClock } from '../../src/node/types.ts';

/**
 * Messages that are on their way at one time. Each that is lost holds the window up for a heartbeat
 * and a round trip: with 32, a link that lost one in ten carried less than clients asked for again.
 */
const WINDOW = 256;
/** Messages that are asked for again at one time. */
const MISSING_MAX = 64;

interface Waiting {
  readonly body: Body;
  /** When it may be sent again, where it is missed. */
  againAt: number;
  /** How long it is given the next time. */
  waitMs: number;
}

export interface ChannelParts {
  /** Of this end, and of no other. */
  readonly name: string;
  /** The name of the other end; null where that does not exist yet. */
  readonly other: string | null;
  readonly clock: NodeClock;
  /** What is sent when there is nothing to say. */
  readonly idle: Body;
  /** How often `tick` is called. */
  readonly heartbeatMs: number;
  send(body: Body): void;
  receive(body: Body): void;
}

export class Channel {
  readonly #parts: ChannelParts;
  /** From the first on that the other end does not have. */
  readonly #waiting: Waiting[] = [];
  /** How many of those are on their way. */
  #underWay = 0;
  /** The number of the last message that has left. */
  #sent = 0;
  /** Messages that came before one that was sent earlier, by number. */
  readonly #early = new Map<number, Body>();
  /** All up to this number have come. */
  #received = 0;
  /** The last number that the other end is known to have sent. */
  #expected = 0;
  #hasSpoken = false;
  #other: string | null;
  /** When the other end was last heard of, on the node's monotonic clock. */
  heardAt: number;

  constructor(parts: ChannelParts) {
    this.#parts = parts;
    this.#other = parts.other;
    this.heardAt = parts.clock.monotonic();
  }

  /** Whether a message is from the other end, and not of an earlier channel. */
  isFor({ from, to }: Body): boolean {
    if (to === null) return from === this.#other;
    return to === this.#parts.name && (this.#other === null || from === this.#other);
  }

  send(body: Body): void {
    this.#waiting.push({ body, againAt: 0, waitMs: this.#parts.heartbeatMs });
    this.#fill();
  }

  /** Takes a message of the other end in, and hands on all that are in order now. */
  take(body: Body): void {
    const { clock, receive } = this.#parts;
    const { from, number, sent, received, missing } = body;
    this.#other = String(from);
    this.heardAt = clock.monotonic();
    this.#note(Number(received), Array.isArray(missing) ? missing : []);
    this.#expected = Math.max(this.#expected, Number(sent));
    if (Number(number) > this.#received) this.#early.set(Number(number), body);
    for (;;) {
      const next = this.#early.get(this.#received + 1);
      if (next === undefined) return;
      this.#early.delete(++this.#received);
      receive(next);
    }
  }

  /** Shows that this end is alive, and asks for what is missing. */
  tick(): void {
    const missing: number[] = [];
    for (let number = this.#received + 1; number <= this.#expected; number++) {
      if (!this.#early.has(number) && missing.length < MISSING_MAX) missing.push(number);
    }
    if (missing.length > 0 || !this.#hasSpoken) this.#say({ ...this.#parts.idle, missing });
    this.#hasSpoken = false;
  }

  /** What the other end has, and what it lacks. */
  #note(received: number, missing: readonly Json[]): void {
    const arrived = received - (this.#sent - this.#underWay);
    if (arrived > 0) {
      this.#waiting.splice(0, arrived);
      this.#underWay -= arrived;
    }
    const now = this.#parts.clock.monotonic();
    const first = this.#sent - this.#underWay + 1;
    for (const number of missing) {
      const message = this.#waiting[Number(number) - first];
      if (message !== undefined && message.againAt <= now) this.#put(Number(number), message);
    }
    this.#fill();
  }

  #fill(): void {
    while (this.#underWay < Math.min(WINDOW, this.#waiting.length)) {
      const next = this.#waiting[this.#underWay++] as Waiting;
      this.#put(++this.#sent, next);
    }
  }

  #put(number: number, message: Waiting): void {
    message.againAt = this.#parts.clock.monotonic() + message.waitMs;
    message.waitMs *= 2;
    this.#hasSpoken = true;
    this.#say(extended(message.body, { number }));
  }

  #say(body: Body): void {
    const ends = { from: this.#parts.name, to: this.#other };
    this.#parts.send(
      extended(body, extended(ends, { sent: this.#sent, received: this.#received })),
    );
  }
}
