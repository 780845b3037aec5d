// What nodes do, as far as a runtime sees it, for a fault that waits for its moment.

import type { NodeId } from '../../node/types.ts';
import type { NodeEvent } from '../faults.ts';

export type Verb = 'logs' | 'sends' | 'syncs';

interface Waiting {
  readonly verb: Verb;
  readonly what: string;
  readonly resolve: (node: NodeId | null) => void;
}

export class NodeEvents {
  readonly #wake: (callback: () => void) => void;
  #waiting: readonly Waiting[] = [];

  /** `wake` runs harness code outside of what a node is doing; absent: at once. */
  constructor(wake: (callback: () => void) => void = (callback) => callback()) {
    this.#wake = wake;
  }

  /** Whether anybody waits: else nothing needs to be told. */
  get isWatched(): boolean {
    return this.#waiting.length > 0;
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
