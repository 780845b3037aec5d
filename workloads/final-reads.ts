// What is asked after all faults are healed, such as a read of every key: what was acknowledged
// must still be there.

import type { Json } from '../src/base/json.ts';
import { eachThread } from '../src/generator/each-thread.ts';
import type { Generator, GeneratorContext, Step } from '../src/generator/generator.ts';
import { done, pending, perform } from '../src/generator/step.ts';
import { dueAt, fillIn, type OpTemplate } from '../src/generator/template.ts';
import type { Op, Process } from '../src/history/types.ts';
import { NOT_OFFERED } from './workload.ts';

/**
 * A cluster that has just been healed may need a moment; nanoseconds between a failed try and the
 * next.
 */
const PAUSE_NS = 200_000_000;
/** After that an operation is given up: whoever asks for it has a deadline that comes before. */
const ATTEMPTS_MAX = 100;
/** At five a second: nodes have ten seconds in peace to tell each other everything. */
export const IN_PEACE_MAX = 50;

/**
 * Something to be seen through to its end: an operation, and what is left to do after an event that
 * completes it; null where that was all. What comes after a failure is another try, and so is the
 * same errand again.
 */
export interface Errand {
  readonly op: OpTemplate;
  readonly after: (event: Op) => Errand | null;
  /** So many tries it has; as many as there is time for where it is absent. */
  readonly attemptsMax?: number;
  /** Nanoseconds between its tries; default: 200 ms. */
  readonly pauseNs?: number;
}

interface Attempt {
  readonly errand: Errand;
  /** Tries of it that failed. */
  readonly failed: number;
  /** Not before this time, nanoseconds. */
  readonly due: number;
}

interface Outstanding extends Attempt {
  readonly process: Process;
}

/** Reads every key, in parallel on the free processes, retrying each read until it succeeds. */
export function finalReads(keys: readonly string[]): Generator {
  return finalOperations(keys.map((key) => ({ f: 'read', key })));
}

/** Performs each template, in parallel on the free processes, retrying each until it is `ok`. */
export function finalOperations(templates: readonly OpTemplate[]): Generator {
  return finalErrands(templates.map(untilOk));
}

/** All of these, as many at once as processes are free. */
export function finalErrands(errands: readonly Errand[]): Generator {
  return new FinalErrands(errands, 0, [], []);
}

/**
 * Every client does each of these, until all have been told the same, which is final, or the time
 * for that is up.
 */
export function readsUntilAgreed(
  reads: readonly OpTemplate[],
  clients: number,
  isFinal: (value: Json) => boolean = () => true,
): Generator {
  const untilAgreed = (op: OpTemplate): Errand => {
    const last = new Map<number, string>();
    const errand: Errand = {
      op,
      attemptsMax: IN_PEACE_MAX,
      after({ type, process, value = null }) {
        if (type === 'ok') last.set(Number(process) % clients, JSON.stringify(value));
        const isAgreed = last.size === clients && new Set(last.values()).size === 1;
        return isAgreed && isFinal(value) ? null : errand;
      },
    };
    return errand;
  };
  return eachThread(finalErrands(reads.map(untilAgreed)));
}

/** Takes from a queue until it is empty. */
export function drain(key: string): Errand {
  const errand: Errand = {
    op: { f: 'dequeue', key },
    after: ({ type, value }) => {
      if (type !== 'ok') return errand;
      return value === null ? null : drain(key);
    },
  };
  return errand;
}

function untilOk(op: OpTemplate): Errand {
  const errand: Errand = {
    op,
    after: ({ type, error }) => (type === 'ok' || error?.code === NOT_OFFERED ? null : errand),
  };
  return errand;
}

class FinalErrands implements Generator {
  private readonly errands: readonly Errand[];
  /** Those before this position have been begun. */
  private readonly position: number;
  /** Those to be gone on with, the first that came back first. */
  private readonly waiting: readonly Attempt[];
  private readonly outstanding: readonly Outstanding[];

  constructor(
    errands: readonly Errand[],
    position: number,
    waiting: readonly Attempt[],
    outstanding: readonly Outstanding[],
  ) {
    this.errands = errands;
    this.position = position;
    this.waiting = waiting;
    this.outstanding = outstanding;
  }

  next(context: GeneratorContext): Step {
    const fresh = this.errands[this.position];
    const attempt = fresh === undefined ? this.waiting[0] : { errand: fresh, failed: 0, due: 0 };
    if (attempt === undefined) return this.outstanding.length === 0 ? done : pending(this);
    const turn = this.position + attempt.failed;
    const op = fillIn(attempt.errand.op, context, turn);
    if (op === null) return pending(this);
    const outstanding = [...this.outstanding, { process: op.process, ...attempt }];
    const rest =
      fresh === undefined
        ? new FinalErrands(this.errands, this.position, this.waiting.slice(1), outstanding)
        : new FinalErrands(this.errands, this.position + 1, this.waiting, outstanding);
    return perform(dueAt(op, Math.max(op.time, attempt.due)), rest);
  }

  update(context: GeneratorContext, event: Op): Generator {
    if (event.type === 'invoke') return this;
    const attempt = this.outstanding.find(({ process }) => process === event.process);
    if (attempt === undefined) return this;
    const outstanding = this.outstanding.filter((other) => other !== attempt);
    const next = attemptAfter(attempt, event, context.time);
    const waiting = next === null ? this.waiting : [...this.waiting, next];
    return new FinalErrands(this.errands, this.position, waiting, outstanding);
  }
}

function attemptAfter({ errand, failed }: Attempt, event: Op, time: number): Attempt | null {
  const next = errand.after(event);
  if (next === null) return null;
  if (event.type === 'ok' && next !== errand) return { errand: next, failed: 0, due: 0 };
  if (failed + 1 >= (errand.attemptsMax ?? ATTEMPTS_MAX)) return null;
  return { errand: next, failed: failed + 1, due: time + (errand.pauseNs ?? PAUSE_NS) };
}
