// What is asked after all faults are healed, such as a read of every key: what was acknowledged
// must still be there.

import type { Json } from '../src/base/json.ts';
import { eachThread } from '../src/generator/each-thread.ts';
import type { Generator, GeneratorContext, Step } from '../src/generator/generator.ts';
import { done, pending, perform } from '../src/generator/step.ts';
import { dueAt, fillIn, type OpTemplate } from '../src/generator/template.ts';
import type { Op, Process } from '../src/history/types.ts';
import type { TouchedKeys } from './touched-keys.ts';
import { NOT_OFFERED } from './workload.ts';

/**
 * A cluster that has just been healed may need a moment; nanoseconds between a failed try and the
 * next.
 */
const PAUSE_NS = 200_000_000;
/** After so many attempts an operation is abandoned. */
export const ATTEMPTS_MAX = 100;
/** No further errand starts while so many wait for their next attempt. */
const WAITING_MAX = 1_000;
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
  /** As the successor of another errand, it also pauses before its first try. */
  readonly waits?: boolean;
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

/** Errands that are created on demand. An array is such a list. */
interface Errands {
  readonly length: number;
  at(position: number): Errand | undefined;
  /** Whether an abandoned errand leaves part of the system unchecked. */
  readonly areRequired?: boolean;
}

/** Counts of final operations that are retried until they succeed. */
export interface FinalProgress {
  readonly total: number;
  readonly succeeded: number;
  readonly abandoned: number;
}

/** Reads every key, in parallel on the free processes, retrying each read until it succeeds. */
export function finalReads(keys: readonly string[]): Generator {
  return finalOperations(keys.map((key) => ({ f: 'read', key })));
}

/** As `finalReads`, without a list of all keys in memory. */
export function readTouchedKeys(keys: TouchedKeys): Generator {
  return lazyFinalOperations(keys.length, (position) => ({
    f: 'read',
    key: keys.slice(position, position + 1)[0] as string,
  }));
}

/** Performs each template, in parallel on the free processes, retrying each until it is `ok`. */
export function finalOperations(templates: readonly OpTemplate[]): Generator {
  const all = [...templates];
  return lazyFinalOperations(all.length, (position) => all[position] as OpTemplate);
}

/** As `finalOperations`, but creates each template when it is due. */
export function lazyFinalOperations(
  length: number,
  templateAt: (position: number) => OpTemplate,
): Generator {
  const at = (position: number): Errand => untilOk(templateAt(position));
  return new FinalErrands({ length, at, areRequired: true }, 0, [], [], 0);
}

/** Null unless the generator is what remains of `finalOperations` or one of its variants. */
export function finalProgress(generator: Generator): FinalProgress | null {
  return generator instanceof FinalErrands ? generator.progress() : null;
}

/** All of these, as many at once as processes are free. */
export function finalErrands(errands: readonly Errand[]): Generator {
  return new FinalErrands(errands, 0, [], [], 0);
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
  private readonly errands: Errands;
  /** Those before this position have been begun. */
  private readonly position: number;
  /** Those to be gone on with, the first that came back first. */
  private readonly waiting: readonly Attempt[];
  private readonly outstanding: readonly Outstanding[];
  private readonly abandoned: number;

  constructor(
    errands: Errands,
    position: number,
    waiting: readonly Attempt[],
    outstanding: readonly Outstanding[],
    abandoned: number,
  ) {
    this.errands = errands;
    this.position = position;
    this.waiting = waiting;
    this.outstanding = outstanding;
    this.abandoned = abandoned;
  }

  progress(): FinalProgress | null {
    const { errands, position, waiting, outstanding, abandoned } = this;
    if (errands.areRequired !== true) return null;
    const succeeded = position - waiting.length - outstanding.length - abandoned;
    return { total: errands.length, succeeded, abandoned };
  }

  next(context: GeneratorContext): Step {
    const { errands, position, waiting, abandoned } = this;
    const mayStart = position < errands.length && waiting.length < WAITING_MAX;
    const fresh = mayStart ? errands.at(position) : undefined;
    const attempt = fresh === undefined ? waiting[0] : { errand: fresh, failed: 0, due: 0 };
    if (attempt === undefined) return this.outstanding.length === 0 ? done : pending(this);
    const turn = position + attempt.failed;
    const op = fillIn(attempt.errand.op, context, turn);
    if (op === null) return pending(this);
    const outstanding = [...this.outstanding, { process: op.process, ...attempt }];
    const rest =
      fresh === undefined
        ? new FinalErrands(errands, position, waiting.slice(1), outstanding, abandoned)
        : new FinalErrands(errands, position + 1, waiting, outstanding, abandoned);
    return perform(dueAt(op, Math.max(op.time, attempt.due)), rest);
  }

  update(context: GeneratorContext, event: Op): Generator {
    if (event.type === 'invoke') return this;
    const attempt = this.outstanding.find(({ process }) => process === event.process);
    if (attempt === undefined) return this;
    const outstanding = this.outstanding.filter((other) => other !== attempt);
    const errand = attempt.errand.after(event);
    const next = errand && attemptAfter(attempt, errand, event, context.time);
    const abandoned = this.abandoned + (errand !== null && next === null ? 1 : 0);
    const waiting = next === null ? this.waiting : [...this.waiting, next];
    return new FinalErrands(this.errands, this.position, waiting, outstanding, abandoned);
  }
}

function attemptAfter(
  { errand, failed }: Attempt,
  next: Errand,
  event: Op,
  time: number,
): Attempt | null {
  const due = time + (errand.pauseNs ?? PAUSE_NS);
  if (event.type === 'ok' && next !== errand)
    return { errand: next, failed: 0, due: next.waits ? due : 0 };
  if (failed + 1 >= (errand.attemptsMax ?? ATTEMPTS_MAX)) return null;
  return { errand: next, failed: failed + 1, due };
}
