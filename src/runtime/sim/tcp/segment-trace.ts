// Reports one transmission of a data segment as a message. A retransmission is a new message.

import type { Link } from '../../faults.ts';
import type { End } from '../../links/exchange-tap.ts';
import type { Held, MessageEvent } from '../../observation/message-trace.ts';
import type { Envelope } from '../hold/types.ts';
import { reportMessage, type World } from '../world.ts';
import { OPAQUE, payloadType } from './payload-type.ts';

export interface Payload {
  readonly bytes: Uint8Array;
  /** False for the later segments of a large write. */
  readonly startsWrite: boolean;
}

export class SegmentTrace {
  readonly id: number;
  /** Set once a fault has released the segment. */
  held: Held | undefined;
  readonly #world: World;
  readonly #link: Link;
  readonly #payload: Payload;
  readonly #from: End;
  #type: string | undefined;

  constructor(world: World, link: Link, payload: Payload, from: End) {
    this.id = world.messages++;
    this.#world = world;
    this.#link = link;
    this.#payload = payload;
    this.#from = from;
  }

  get type(): string {
    const { bytes, startsWrite } = this.#payload;
    this.#type ??= startsWrite ? payloadType(bytes, this.#from) : OPAQUE;
    return this.#type;
  }

  get envelope(): Envelope {
    const { from: src, to: dest } = this.#link;
    return { id: this.id, src, dest, body: { type: this.type, bytes: this.#payload.bytes.length } };
  }

  report(event: MessageEvent['event'], reason?: string): void {
    if (this.#world.onMessage === null) return;
    const held = event === 'received' ? this.held : undefined;
    reportMessage(this.#world, event, this.id, this.envelope, reason, held);
  }
}
