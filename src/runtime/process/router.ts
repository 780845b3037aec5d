// The network of the process runtime: every message between nodes and clients passes through here,
// and here is where links are broken.

import type { Clock } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import type { Message } from '../../node/types.ts';
import type { MessageCounts } from '../abilities/messages.ts';
import { LinkGate, type LossReason } from '../links/link-gate.ts';
import type { TracedMessage } from '../observation/message-trace.ts';
import { MessageCounter } from '../stdio/message-counter.ts';

/** Takes what is delivered to one endpoint; returns why it is lost after all, or null. */
export type Deliver = (line: string, message: Message) => string | null;

/** Why a message to a name that nobody has is lost. */
export const NOBODY_THERE = 'unknown destination';

export interface RouteOptions {
  /** Is told what becomes of the message. */
  readonly traced?: TracedMessage | undefined;
  /** The sender, where a node forwards a client's message. */
  readonly from?: string;
  /** The delay before the message reaches the link and its faults. */
  readonly latencyMs?: number;
}

export interface Router {
  /** What the links do to messages. */
  readonly gate: LinkGate;
  /** Makes an endpoint reachable, in place of what had this name before. */
  attach(id: string, deliver: Deliver): void;
  detach(id: string): void;
  /** Passes a message on, or drops it. `line` is the message as JSON. */
  route(line: string, message: Message, options: RouteOptions): void;
  readonly counts: MessageCounts;
  /** How many messages cut links have stopped, probes apart. */
  readonly cut: number;
}

/** `random` gives one stream per faulty link. */
export function createRouter(clock: Clock, random: Random): Router {
  const endpoints = new Map<string, Deliver>();
  const gate = new LinkGate(clock, random);
  const counter = new MessageCounter();
  let cut = 0;
  return {
    gate,
    get cut() {
      return cut;
    },
    get counts() {
      return counter.counts;
    },
    attach: (id, deliver) => void endpoints.set(id, deliver),
    detach: (id) => void endpoints.delete(id),
    route(line, message, { traced, from = message.src, latencyMs = 0 }) {
      const tally = counter.tallyOf(message);
      tally.sent++;
      const arrive = (): void => {
        const deliver = endpoints.get(message.dest);
        const reason = deliver === undefined ? NOBODY_THERE : deliver(line, message);
        if (reason === null) tally.received++;
        if (reason === null) traced?.received();
        else traced?.lost(reason);
      };
      const lost = (reason: LossReason): void => {
        if (reason === 'cut') cut++;
        traced?.lost(reason);
      };
      const duplicated = (): void => traced?.duplicated();
      const send = (): void =>
        gate.send({ from, to: message.dest }, line.length, arrive, { lost, duplicated });
      if (latencyMs > 0) clock.setTimer(latencyMs, send);
      else send();
    },
  };
}
