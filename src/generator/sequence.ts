// One generator after another. Counterpart: sequences as generators in jepsen.generator, and its
// `concat`.

import type { Op } from '../history/types.ts';
import type { Generator, GeneratorContext, Step } from './generator.ts';
import { done, pending, perform } from './step.ts';

/**
 * Concatenates `generators`. Each starts as soon as the previous one is exhausted, even if
 * operations are still outstanding. To wait for them, use `phases`.
 */
export function sequence(generators: readonly Generator[]): Generator {
  return new Sequence(generators, 0, null);
}

class Sequence implements Generator {
  private readonly generators: readonly Generator[];
  private readonly position: number;
  /** What is left of the generator at `position`; null where it is still whole. */
  private readonly current: Generator | null;

  constructor(generators: readonly Generator[], position: number, current: Generator | null) {
    this.generators = generators;
    this.position = position;
    this.current = current;
  }

  next(context: GeneratorContext): Step {
    let position = this.position;
    let current = this.current ?? this.generators[position];
    while (current !== undefined) {
      const step = current.next(context);
      if (step.kind !== 'done') {
        const rest = new Sequence(this.generators, position, step.rest);
        return step.kind === 'op' ? perform(step.op, rest) : pending(rest, step.wake);
      }
      position++;
      current = this.generators[position];
    }
    return done;
  }

  update(context: GeneratorContext, event: Op): Generator {
    const current = this.current ?? this.generators[this.position];
    if (current === undefined) return this;
    const updated = current.update(context, event);
    return updated === current ? this : new Sequence(this.generators, this.position, updated);
  }
}
