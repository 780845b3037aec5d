// Checks a counter during a run, in constant memory. An addition that fails later still counts as
// possible here, so the bounds are never tighter than those of counter.ts.

import type { Op, Process } from '../src/history/types.ts';
import type { OnlineCheck, OnlineViolation } from './checker.ts';

/** The sums of the positive and of the negative additions. */
interface Sums {
  up: number;
  down: number;
}

export class OnlineCounter implements OnlineCheck {
  readonly #certain: Sums = { up: 0, down: 0 };
  readonly #possible: Sums = { up: 0, down: 0 };
  readonly #adding = new Map<Process, number>();
  /** The acknowledged sums at the start of each outstanding read. */
  readonly #reading = new Map<Process, Sums>();
  /** Fractions are left to the final check, because their sum depends on the order. */
  #isExact = true;
  #violation: OnlineViolation | null = null;

  push(op: Op): OnlineViolation | null {
    if (op.f === 'add') this.#add(op);
    else if (op.f === 'read') this.#read(op);
    return this.#violation;
  }

  advance(): OnlineViolation | null {
    return this.#violation;
  }

  #add({ type, process, value }: Op): void {
    const amount = (
      type === 'invoke' || type === 'ok' ? value : this.#adding.get(process)
    ) as number;
    if (type === 'invoke') this.#adding.set(process, amount);
    else this.#adding.delete(process);
    const direction = amount < 0 ? 'down' : 'up';
    if (type === 'invoke') this.#possible[direction] += amount;
    else if (type === 'fail') this.#possible[direction] -= amount;
    else if (type === 'ok') this.#certain[direction] += amount;
    this.#isExact &&=
      Number.isSafeInteger(amount) && Number.isSafeInteger(this.#possible[direction]);
  }

  #read({ type, process, value, index }: Op): void {
    const before = this.#reading.get(process);
    if (type === 'invoke') this.#reading.set(process, { ...this.#certain });
    else this.#reading.delete(process);
    if (type !== 'ok' || before === undefined || typeof value !== 'number' || !this.#isExact)
      return;
    if (value < before.up + this.#possible.down || value > this.#possible.up + before.down) {
      this.#violation ??= { index };
    }
  }
}
