// Clients that each wait for their answer, think, and ask again: a closed system, where `stagger`
// makes an open one (Schroeder, Wierman and Harchol-Balter, "Open Versus Closed", NSDI 2006). A
// client that is stuck leaves its share to nobody, and one that is served may be back at once.

import type { Random } from '../base/random.ts';
import type { Op } from '../history/types.ts';
import type { Generator, GeneratorContext, Step } from './generator.ts';
import { done, pending, perform } from './step.ts';
import { threadOf } from './threads.ts';

/**
 * After each of its operations a thread goes on at once, or as likely after a pause: `rate`
 * operations a second over all threads, as long as answers take no time.
 */
export function closedLoop(random: Random, rate: number, generator: Generator): Generator {
  return new ClosedLoop(random.clone(), rate, [], generator);
}

class ClosedLoop implements Generator {
  private readonly random: Random;
  private readonly rate: number;
  /** By thread: when its pause is over, in nanoseconds. */
  private readonly back: readonly number[];
  private readonly generator: Generator;

  constructor(random: Random, rate: number, back: readonly number[], generator: Generator) {
    this.random = random;
    this.rate = rate;
    this.back = back;
    this.generator = generator;
  }

  next(context: GeneratorContext): Step {
    const backOf = (thread: number): number => this.back[thread] ?? 0;
    const free = context.free.filter((thread) => backOf(thread) <= context.time);
    const step = this.generator.next({ ...context, free });
    if (step.kind === 'done') return done;
    const rest = new ClosedLoop(this.random, this.rate, this.back, step.rest);
    // Whoever comes back sooner may have something to do sooner.
    const later = context.free.map(backOf).filter((time) => time > context.time);
    const due = step.kind === 'op' ? step.op.time : step.wake;
    const wake = Math.min(...later, due ?? Number.POSITIVE_INFINITY);
    if (step.kind === 'op')
      return wake < step.op.time ? pending(this, wake) : perform(step.op, rest);
    return pending(rest, Number.isFinite(wake) ? wake : undefined);
  }

  update(context: GeneratorContext, event: Op): Generator {
    const generator = this.generator.update(context, event);
    const thread = threadOf(context, event.process);
    if (thread === null || event.type === 'invoke') {
      return new ClosedLoop(this.random, this.rate, this.back, generator);
    }
    const random = this.random.clone();
    const meanNs = (context.processes.length * 1e9) / this.rate;
    const pauseNs = random.chance(1, 2) ? 0 : Math.floor(random.exponential(2 * meanNs));
    const back = this.back.slice();
    back[thread] = context.time + pauseNs;
    return new ClosedLoop(random, this.rate, back, generator);
  }
}
