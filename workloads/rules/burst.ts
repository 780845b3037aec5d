// Requests that different clients send at the same moment.

import type { Generator, GeneratorContext, Step } from '../../src/generator/generator.ts';
import { pending, perform } from '../../src/generator/step.ts';
import { fillIn, type OpTemplate } from '../../src/generator/template.ts';
import type { Op } from '../../src/history/types.ts';

/** How many requests compete for a resource, if there are so many clients. */
export const RIVALS = 4;

/** Takes the last completion. */
type After = (completion: Op) => Generator;

/** Waits until `from` (nanoseconds) and for enough free clients. `ops` must not be empty. */
export function burst(ops: readonly OpTemplate[], after: After, from = 0): Generator {
  return new Burst(ops, [], after, from);
}

/** Whether this is a burst with requests that it has yet to send. */
export function needsClients(generator: Generator): boolean {
  return generator instanceof Burst && generator.unsent.length > 0;
}

class Burst implements Generator {
  readonly unsent: readonly OpTemplate[];
  readonly #open: readonly Op['process'][];
  readonly #after: After;
  readonly #from: number;

  constructor(
    unsent: readonly OpTemplate[],
    open: readonly Op['process'][],
    after: After,
    from: number,
  ) {
    this.unsent = unsent;
    this.#open = open;
    this.#after = after;
    this.#from = from;
  }

  next(context: GeneratorContext): Step {
    const { time, free, processes, threads = processes } = context;
    const [first, ...rest] = this.unsent;
    if (time < this.#from) return pending(this, this.#from);
    const op = first && fillIn(first, context, rest.length);
    if (!op || free.length < Math.min(this.unsent.length, threads.length - this.#open.length))
      return pending(this);
    return perform(op, new Burst(rest, [...this.#open, op.process], this.#after, 0));
  }

  update(_context: GeneratorContext, event: Op): Generator {
    if (event.type === 'invoke' || !this.#open.includes(event.process)) return this;
    const open = this.#open.filter((process) => process !== event.process);
    if (open.length + this.unsent.length === 0) return this.#after(event);
    return new Burst(this.unsent, open, this.#after, 0);
  }
}
