// A fresh cluster for each fault in the first start would be slow, so one start gets a chain of
// them. These rules keep a fault from hiding an earlier one, or from being blamed for it.

import type { CallName, PointEffect } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import { callKey } from './call-names.ts';
import type { LocatedCall } from './call-points.ts';
import { ON_REPLY } from './possible-effects.ts';

export class StartChain {
  readonly #seen = new Set<string>();
  /** The calls up to the latest write that took effect. Repeating them is not the same step. */
  readonly #closed = new Set<string>();
  /** The latest fault's call, until its service repeats it or exits. */
  #unanswered: CallName | null = null;

  /** Those of the wanted faults that may come next. */
  allowed(located: LocatedCall, wanted: readonly PointEffect[]): readonly PointEffect[] {
    const { call, id } = located.point;
    this.#seen.add(id);
    // If a service has ignored a fault, another restart could repair the damage.
    if (this.#unanswered !== null && callKey(this.#unanswered) !== callKey(call)) return [];
    this.#unanswered = null;
    if (this.#closed.has(id)) return [];
    // Most bugs of migrations need a crash after a write, so the first start tries those.
    if (!located.isMinor && wanted.includes('kill')) return ['kill'];
    return wanted.toSorted((a, b) => Number(ON_REPLY.includes(a)) - Number(ON_REPLY.includes(b)));
  }

  noteFault(call: CallName, effect: PointEffect, isWrite: boolean): void {
    this.#unanswered = call;
    if (isWrite && ON_REPLY.includes(effect)) for (const id of this.#seen) this.#closed.add(id);
  }

  noteExit(service: NodeId): void {
    if (this.#unanswered?.from === service) this.#unanswered = null;
  }
}
