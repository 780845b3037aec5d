// One incarnation of a node that exchanges messages, as its node and the network see it.

import type { MetricRegistry } from '../../node/metrics.ts';
import type { Message } from '../../node/types.ts';
import type { SimEvent } from './event-queue.ts';

export interface Life {
  /** `n1#2` is the second incarnation of n1. */
  readonly name: string;
  readonly ended: boolean;
  readonly paused: boolean;
  readonly metrics?: MetricRegistry;
  /** Advice for the user if the node ends while it is starting. */
  readonly startHint?: string;
  /** Calls `started` when the program is ready for clients, unless it fails. */
  start(started: () => void): void;
  /** Keeps an event until `resume` if the node is paused, and returns whether it did. */
  hold(event: SimEvent): boolean;
  receive(message: Message): void;
  pause(): void;
  resume(): void;
  end(): void;
}
