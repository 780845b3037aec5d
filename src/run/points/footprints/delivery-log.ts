// Collects the writes that other services and queues accept during the request under test.

import type { Delivery } from '../../../../checkers/footprints/reading.ts';
import { CLIENT, type HeldCall, type MessageIds } from '../../../runtime/abilities/points.ts';

const QUEUE_WRITE = /^([LR]PUSH|XADD|basic\.publish)\b/;
/** Many APIs use POST for these reads. The wire cannot show that they have no effect. */
const LOOKUP =
  /[/_-](search|query|lookup|quotes?|rates?|validate|verify|check|score|token|introspect|calculate|estimate|preview|evaluate|convert|render)\/?$/i;
/** These record each attempt. */
const TELEMETRY = /\/(logs?|metrics|traces|spans|track|analytics|audit)\/?$/i;
/** Bounds a reading of a request that writes in a loop. */
const DELIVERIES_MAX = 1_000;

export class DeliveryLog {
  /** Replaces names and hashes, so that the history reveals no value. */
  readonly #numbers = new Map<string, number>();
  /** The services that have written to a database or to a further service. */
  readonly #forwarders = new Set<string>();
  /** Each caller with its receiver. A write in the other direction is a callback, and forwards nothing. */
  readonly #links = new Set<string>();
  #accepted: Delivery[] | null = null;

  open(): void {
    this.#accepted = [];
  }

  /** Returns the deliveries since `open`. */
  close(): readonly Delivery[] {
    const accepted = this.#accepted ?? [];
    this.#accepted = null;
    return accepted.map((each) =>
      this.#forwarders.has(each.to) ? { ...each, isForwarded: true } : each,
    );
  }

  /** Returns a call that also reports to this log. */
  follow(call: HeldCall): HeldCall {
    const { from, to, name, role, protocol, ids } = call;
    const accepted = this.#accepted;
    if (accepted === null || from === CLIENT || role !== 'write') return call;
    if (protocol !== 'redis' && protocol !== 'opaque' && !this.#links.has(`${to} ${from}`)) {
      this.#links.add(`${from} ${to}`);
      this.#forwarders.add(from);
    }
    if (!protocol.startsWith('http') && !QUEUE_WRITE.test(name)) return call;
    const send: HeldCall['send'] = (holdsReply, onReply) =>
      call.send(holdsReply, (reply) => {
        if (reply !== null && reply.status !== 'error' && accepted.length < DELIVERIES_MAX) {
          accepted.push({
            ...{ to, name, repetition: repetitionOf(call) },
            ...{ sent: this.#numbered(ids), received: this.#numbered(reply.ids) },
            ...(ids?.key !== undefined && { key: this.#numberOf(ids.key) }),
            ...(ids?.purpose !== undefined && { purpose: this.#numberOf(ids.purpose) }),
          });
        }
        onReply(reply);
      });
    return { ...call, send };
  }

  #numbered(ids: MessageIds | undefined): Delivery['sent'] {
    return Object.fromEntries(
      Object.entries(ids?.fields ?? {}).map((pair) => pair.map((each) => this.#numberOf(each))),
    );
  }

  #numberOf(text: string): number {
    if (!this.#numbers.has(text)) this.#numbers.set(text, this.#numbers.size);
    return this.#numbers.get(text) as number;
  }
}

function repetitionOf({ name, ids }: HeldCall): Delivery['repetition'] {
  if (/^(PUT|DELETE) /.test(name)) return 'safe';
  if (LOOKUP.test(name) || TELEMETRY.test(name)) return 'unknown';
  return ids !== undefined && name.startsWith('POST ') ? 'unsafe' : 'unknown';
}
