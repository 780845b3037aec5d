// Gives operations to the threads in turn, as Jepsen does, instead of to a random free thread.

import type { Op } from '../history/types.ts';
import type { Generator, GeneratorContext, Step } from './generator.ts';
import { done, pending, perform } from './step.ts';

/** The operations of `generator`, each for the next thread that is free. */
export function roundRobin(generator: Generator): Generator {
  return new RoundRobin(0, generator);
}

class RoundRobin implements Generator {
  /** The first thread to try. */
  private readonly turn: number;
  private readonly generator: Generator;

  constructor(turn: number, generator: Generator) {
    this.turn = turn;
    this.generator = generator;
  }

  next(context: GeneratorContext): Step {
    const thread = context.free.find((each) => each >= this.turn) ?? context.free[0];
    if (thread === undefined) return pending(this);
    const step = this.generator.next({ ...context, free: [thread] });
    switch (step.kind) {
      case 'op':
        return perform(step.op, new RoundRobin(thread + 1, step.rest));
      case 'pending':
        return pending(new RoundRobin(this.turn, step.rest), step.wake);
      case 'done':
        return done;
    }
  }

  update(context: GeneratorContext, event: Op): Generator {
    const updated = this.generator.update(context, event);
    return updated === this.generator ? this : new RoundRobin(this.turn, updated);
  }
}
