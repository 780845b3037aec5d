// The learner: hears in any order what was chosen, and hands it out in that of the slots.

import type { Json } from '../../src/base/json.ts';
import type { Proposal } from './messages.ts';

export class Learner {
  /** Everything up to this slot was handed out. */
  applied = 0;
  /** By slot: what is to be handed out. */
  readonly #chosen = new Map<number, Json>();
  readonly #bugs: ReadonlySet<string>;

  constructor(bugs: ReadonlySet<string>) {
    this.#bugs = bugs;
  }

  learn({ slot, value }: Proposal): void {
    if (slot > this.applied) this.#chosen.set(slot, value);
  }

  /** What was chosen for the next slot; null where that is not known yet. */
  next(): Proposal | null {
    let slot = this.applied + 1;
    if (this.#bugs.has('skipped-gap')) slot = Math.min(...this.#chosen.keys());
    const value = this.#chosen.get(slot);
    if (value === undefined) return null;
    this.#chosen.delete(slot);
    this.applied = slot;
    return { slot, value };
  }

  /** A snapshot holds everything up to this slot. */
  skipTo(slot: number): void {
    this.applied = slot;
    for (const known of this.#chosen.keys()) if (known <= slot) this.#chosen.delete(known);
  }
}
