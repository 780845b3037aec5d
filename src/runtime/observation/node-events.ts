// What nodes do, as far as a runtime sees it, for a fault that waits for its moment.

import { containsOrMatches } from '../../base/patterns.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeWatcher, Verb } from '../abilities/observation.ts';
import type { NodeEvent } from '../faults.ts';

interface Waiting {
  readonly verb: Verb;
  readonly what: string;
  readonly nodes?: readonly NodeId[] | undefined;
  readonly resolve: (node: NodeId | null) => void;
}

export class NodeEvents {
  readonly #wake: (callback: () => void) => void;
  readonly #watchers = new Set<NodeWatcher>();
  #waiting: readonly Waiting[] = [];

  /** `wake` runs harness code outside of what a node is doing; absent: at once. */
  constructor(wake: (callback: () => void) => void = (callback) => callback()) {
    this.#wake = wake;
  }

  /** False if events need not be reported. */
  get isWatched(): boolean {
    return this.#waiting.length > 0 || this.#watchers.size > 0;
  }

  watch(watcher: NodeWatcher, signal: AbortSignal): void {
    if (signal.aborted) return;
    this.#watchers.add(watcher);
    signal.addEventListener('abort', () => this.#watchers.delete(watcher), { once: true });
  }

  /** See `Observation.next`. */
  next(event: NodeEvent, signal: AbortSignal, nodes?: readonly NodeId[]): Promise<NodeId | null> {
    const [verb = '', ...words] = event.split(' ');
    return new Promise((resolve) => {
      const waiting = { verb: verb as Verb, what: words.join(' '), nodes, resolve };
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
    for (const watcher of this.#watchers) watcher(node, verb, what);
    if (this.#isAwaited(verb, what)) this.#meet(node, verb, what);
  }

  #meet(node: NodeId, verb: Verb, what: string): void {
    const met = this.#waiting.filter(
      (each) => each.verb === verb && fits(each, what) && each.nodes?.includes(node) !== false,
    );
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

export function isEvent(event: NodeEvent, verb: Verb, happened: string): boolean {
  return event.startsWith(verb) && fits({ verb, what: event.slice(verb.length + 1) }, happened);
}

function fits({ verb, what }: Omit<Waiting, 'resolve'>, happened: string): boolean {
  return verb === 'logs' ? containsOrMatches(happened, what) : happened === what;
}
