// Ends the faults that have a condition (`endsWhen`), and provides the evidence of why each ended.

import { formatMoment } from '../../base/duration.ts';
import type { Condition, Ending, PlannedFault } from '../../runtime/faults.ts';
import type { ConditionWatch, Reaction, Reactions } from '../reactions.ts';
import type { Agenda } from './agenda.ts';

const AWAITED: Readonly<Record<Condition, string>> = {
  'new-leader': 'a new leader served',
  serving: 'the cluster served',
};

export class Endings {
  readonly #reactions: Reactions;
  readonly #agenda: Agenda;
  readonly #planStart: () => number;
  readonly #watches = new Map<string, ConditionWatch>();
  readonly #held = new Map<string, Reaction & { readonly until: number }>();

  /** `planStart` returns when the plan began, in nanoseconds since the start of the run. */
  constructor(reactions: Reactions, agenda: Agenda, planStart: () => number) {
    this.#reactions = reactions;
    this.#agenda = agenda;
    this.#planStart = planStart;
  }

  beforeInjection({ id, endsWhen }: PlannedFault): void {
    if (endsWhen !== undefined)
      this.#watches.set(id, this.#reactions.watch(endsWhen.condition, endsWhen.nodes));
  }

  afterInjection({ id, endsWhen }: PlannedFault): void {
    this.#watches.get(id)?.arm((reaction) => {
      if (this.#agenda.isOver(id)) return;
      const heldMs = Math.floor((reaction.op.time - this.#planStart()) / 1e6) + 1;
      const until = this.#agenda.shorten(id, heldMs + (endsWhen?.marginMs ?? 0));
      this.#held.set(id, { ...reaction, until });
    });
  }

  /** Call before the fault is undone. `until` is its resolved end, in the plan's milliseconds. */
  conclude({ id, until, endsWhen }: PlannedFault): { until: number; ending?: Ending } {
    if (endsWhen === undefined) return { until };
    this.#watches.get(id)?.cancel();
    const { condition } = endsWhen;
    const held = this.#held.get(id);
    if (held === undefined) {
      const cause = this.#agenda.isOver(id) ? 'the limit was reached' : 'the run stopped';
      const summary = `${cause} before ${AWAITED[condition]}`;
      return { until, ending: { condition, heldAt: null, summary } };
    }
    const { op, leader } = held;
    const state = condition === 'new-leader' ? `${leader} was the new leader` : AWAITED[condition];
    const summary = `${state} at ${formatMoment(op.time)} (${op.f} succeeded)`;
    return { until: held.until, ending: { condition, heldAt: op.time, summary } };
  }
}
