// What became of the messages of a run, told where the harness sees them: in the simulated network,
// or in the router of local processes.

import type { Clock } from '../../base/clock.ts';
import type { Body, Message } from '../../node/types.ts';

/** What became of one message; one line of `messages.jsonl`. */
export interface MessageEvent {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly event: 'sent' | 'received' | 'lost' | 'duplicated';
  /**
   * Counts messages in the order in which they were sent; a duplicate has the number of its
   * original.
   */
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
  /** Why it was lost: `cut`, `loss`, `reset`, `full`, `down`, `unknown destination`. */
  readonly reason?: string;
  /** Present if a `hold` fault made this delivery late. */
  readonly held?: Held;
}

export type ReceiverChange = 'restart' | 'role-change' | 'later-request';

export interface Held {
  /** What the receiver did meanwhile. `timeout`: nothing, but the wait or the fault ended. */
  readonly after: ReceiverChange | 'timeout';
  /** How long the message was held. */
  readonly ms: number;
}

/** Takes note of messages, in order. It must not throw. */
export type RecordMessage = (event: MessageEvent) => void;

/**
 * What becomes of a single message, whatever the network and the faults would do to it: so one
 * finds out what hangs on it. Simulations only.
 */
export interface MessageFate {
  /** As in its events. */
  readonly id: number;
  /** `delivered`: once, and after the usual time. `late`: as it would be, `delayMs` later. */
  readonly fate: 'lost' | 'delivered' | 'late' | 'discarded';
  /** For `discarded`: a copy that reaches a node program at or after this time is dropped. */
  readonly from?: number;
  /** Only messages between nodes are late. */
  readonly delayMs?: number;
}

/** One message on its way. */
export interface TracedMessage {
  received(): void;
  lost(reason: string): void;
  /** A second copy goes its own way. */
  duplicated(): void;
}

/** Follows messages in real time. */
export class MessageTrace {
  readonly #clock: Clock;
  readonly #record: RecordMessage;
  #sent = 0;

  constructor(clock: Clock, record: RecordMessage) {
    this.#clock = clock;
    this.#record = record;
  }

  sent({ src, dest, body }: Message): TracedMessage {
    const id = this.#sent++;
    const tell = (event: MessageEvent['event'], reason?: string): void =>
      this.#record({
        time: this.#clock.now(),
        event,
        id,
        src,
        dest,
        body,
        ...(reason === undefined ? {} : { reason }),
      });
    tell('sent');
    return {
      received: () => tell('received'),
      lost: (reason) => tell('lost', reason),
      duplicated: () => tell('duplicated'),
    };
  }
}
