// What nodes do, as far as a runtime sees it, for a fault that waits for its moment.

import type { NodeId } from '../node/types.ts';
import type { NodeEvent } from './faults.ts';

/** Beside what faults can wait for: `gets` a message of a type, `boots`, `stops` and `pauses`. */
export type Verb = 'logs' | 'sends' | 'syncs' | 'gets' | 'boots' | 'stops' | 'pauses';

/**
 * Takes note of everything that nodes do; `time` is in nanoseconds since the start of the run,
 * `messages` how many were sent until then. It must not throw, and must not settle a promise.
 */
export type ObserveNodes = (
  time: number,
  node: NodeId,
  verb: Verb,
  what: string,
  messages: number,
) => void;

type Observe = (node: NodeId, verb: Verb, what: string) => void;

interface Waiting {
  readonly verb: Verb;
  readonly what: string;
  readonly resolve: (node: NodeId | null) => void;
}

export class NodeEvents {
  readonly #wake: (callback: () => void) => void;
  readonly #observe: Observe | null;
  #waiting: readonly Waiting[] = [];

  /** `wake` runs harness code outside of what a node is doing; absent: at once. */
  constructor(
    wake: (callback: () => void) => void = (callback) => callback(),
    observe: Observe | null = null,
  ) {
    this.#wake = wake;
    this.#observe = observe;
  }

  /** Whether anybody waits: else nothing needs to be told. */
  get isWatched(): boolean {
    return this.#observe !== null || this.#waiting.length > 0;
  }

  /** Whether anybody wants to be told of what no fault can wait for. */
  get isObserved(): boolean {
    return this.#observe !== null;
  }

  /** The node that does this next; null where the signal comes first. */
  next(event: NodeEvent, signal: AbortSignal): Promise<NodeId | null> {
    const [verb = '', ...words] = event.split(' ');
    return new Promise((resolve) => {
      const waiting = { verb: verb as Verb, what: words.join(' '), resolve };
      this.#waiting = [...this.#waiting, waiting];
      const giveUp = (): void => {
        this.#waiting = this.#waiting.filter((each) => each !== waiting);
        resolve(null);
      };
      if (signal.aborted) giveUp();
      else signal.addEventListener('abort', giveUp, { once: true });
    });
  }

  happened(node: NodeId, verb: Verb, what: string): void {
    this.#observe?.(node, verb, what);
    if (this.#isAwaited(verb, what)) this.#meet(node, verb, what);
  }

  #meet(node: NodeId, verb: Verb, what: string): void {
    const met = this.#waiting.filter((each) => each.verb === verb && fits(each, what));
    this.#waiting = this.#waiting.filter((each) => !met.includes(each));
    this.#wake(() => {
      for (const { resolve } of met) resolve(node);
    });
  }

  /** Asked for every message, while a moment may still come: it makes no lists. */
  #isAwaited(verb: Verb, what: string): boolean {
    for (const each of this.#waiting) if (each.verb === verb && fits(each, what)) return true;
    return false;
  }
}

function fits({ verb, what }: Waiting, happened: string): boolean {
  return verb === 'logs' ? happened.includes(what) : happened === what;
}
