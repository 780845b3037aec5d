// Finds the actions that had stopped succeeding before the first fault, as an activation does. A
// fault is not the cause of their later refusals.

import type { Op } from '../../history/types.ts';

export class OneTimeActions {
  readonly #invokedAt = new Map<Op['process'], number>();
  readonly #succeededAt = new Map<string, number>();
  readonly #refused = new Set<string>();
  /** These succeeded again after a refusal, so a lasting refusal is not normal for them. */
  readonly #recurring = new Set<string>();

  /** `isCalmRefusal`: `op` is a regular refusal before the first fault. */
  op({ type, f, process, index }: Op, isCalmRefusal: boolean): void {
    if (type === 'invoke') {
      this.#invokedAt.set(process, index);
      return;
    }
    const invokedAt = this.#invokedAt.get(process) ?? 0;
    this.#invokedAt.delete(process);
    if (type === 'ok') {
      this.#succeededAt.set(f, index);
      if (this.#refused.has(f)) this.#recurring.add(f);
    }
    // A request that overlapped a success may only have lost a race.
    if (isCalmRefusal && invokedAt > (this.#succeededAt.get(f) ?? index)) this.#refused.add(f);
  }

  has(f: string): boolean {
    return this.#refused.has(f) && !this.#recurring.has(f);
  }
}
