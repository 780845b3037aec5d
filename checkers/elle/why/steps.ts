// What follows from the facts and from what is assumed besides: who comes before whom, and why.

import type { OrderNeeded } from '../models.ts';
import { type Facts, INITIAL, type Read } from './facts.ts';

/** One transaction comes before another. */
export type Step = { readonly from: number; readonly to: number } & (
  | { readonly relation: 'time' }
  /** The later one read what the earlier one wrote. */
  | { readonly relation: 'wr'; readonly read: Read }
  /** The later one wrote the key after the earlier one; `reasons` say how that is known. */
  | { readonly relation: 'ww'; readonly key: string; readonly reasons: Reasons }
  /** The later one overwrote what the earlier one read. */
  | { readonly relation: 'rw'; readonly read: Read; readonly reasons: Reasons }
);

/**
 * Why one transaction wrote before another: it was assumed or needs no reason (empty), somebody
 * read both, or a chain of steps leads from the one to the other.
 */
export type Reasons = readonly (Step | { readonly relation: 'seen'; readonly reader: number })[];

/** What is assumed beyond the facts. */
export interface Assumptions {
  /** The first of each pair wrote before the second. */
  readonly orders: readonly (readonly [first: number, second: number])[];
  /** Whom reads that may have several sources have seen. */
  readonly sources: ReadonlyMap<Read, number>;
}

export const NOTHING_ASSUMED: Assumptions = { orders: [], sources: new Map() };

export class Situation {
  readonly facts: Facts;
  readonly assumptions: Assumptions;
  /** Per transaction: whether it took effect for sure. */
  readonly happened: readonly boolean[];
  readonly steps: readonly Step[];
  readonly #orders = new Map<number, Reasons>();

  constructor(facts: Facts, order: OrderNeeded, assumptions: Assumptions) {
    this.facts = facts;
    this.assumptions = assumptions;
    this.happened = this.#effects();
    const dependencies = [...this.#timeSteps(order), ...this.#readSteps()];
    this.#orderWriters(dependencies);
    this.steps = [...dependencies, ...this.#writeSteps(), ...this.#missedSteps()];
  }

  /** Whom a read has seen, where that is certain. */
  sourceOf(read: Read): number | undefined {
    if (read.sources.length === 1) return read.sources[0];
    return this.assumptions.sources.get(read);
  }

  /** Why the first wrote before the second; undefined where that is not known. */
  orderOf(first: number, second: number): Reasons | undefined {
    return this.#orders.get(first * this.happened.length + second);
  }

  /** Whether they wrote a key that is the same. */
  sharesKey(first: number, second: number): boolean {
    return this.#sharedKeys(first, second).length > 0;
  }

  #sharedKeys(first: number, second: number): readonly string[] {
    const { accounts } = this.facts;
    return [...accounts[first]!.writes.keys()].filter((key) => accounts[second]!.writes.has(key));
  }

  /** An indeterminate transaction took effect if one that did so read from it. */
  #effects(): readonly boolean[] {
    const happened = this.facts.accounts.map(({ isOk }) => isOk);
    for (let isNews = true; isNews;) {
      isNews = false;
      for (const read of this.facts.reads) {
        if (!happened[read.txn]) continue;
        for (const txn of [this.sourceOf(read) ?? INITIAL, ...read.shown]) {
          if (txn === INITIAL || happened[txn]) continue;
          happened[txn] = true;
          isNews = true;
        }
      }
    }
    return happened;
  }

  #timeSteps(order: OrderNeeded): readonly Step[] {
    if (order === 'none') return [];
    return this.#pairs().flatMap(([from, to]): Step[] => {
      const [first, second] = [this.facts.accounts[from]!, this.facts.accounts[to]!];
      const isSession = first.process === second.process;
      const began = isSession ? Math.max(second.began, second.op) : second.began;
      const isBefore = first.ended < began && (isSession || order === 'realtime');
      return isBefore ? [{ from, to, relation: 'time' }] : [];
    });
  }

  #readSteps(): readonly Step[] {
    return this.facts.reads.flatMap((read): Step[] => {
      const source = this.sourceOf(read) ?? INITIAL;
      if (source === INITIAL || !this.happened[read.txn]) return [];
      return [{ from: source, to: read.txn, relation: 'wr', read }];
    });
  }

  /**
   * All models from read-committed on forbid cycles of reads, writes and time alone: who comes
   * before another in these wrote before it, too.
   */
  #orderWriters(dependencies: readonly Step[]): void {
    const { seen, accounts } = this.facts;
    const known: Step[] = [
      ...this.assumptions.orders.map(([from, to]) => written(from, to, '', [])),
      ...seen
        .filter(({ before, after, reader }) =>
          [before, after, reader].every((txn) => this.happened[txn]),
        )
        .map(({ key, before, after, reader }) =>
          written(before, after, key, [{ relation: 'seen', reader }]),
        ),
    ];
    const steps = [...known, ...dependencies];
    for (const from of accounts.keys()) {
      for (const [to, way] of waysFrom(from, steps)) {
        const only = way.length === 1 ? way[0]! : undefined;
        const reasons = only?.relation === 'ww' ? only.reasons : way;
        this.#orders.set(from * accounts.length + to, reasons);
      }
    }
  }

  #writeSteps(): readonly Step[] {
    return this.#pairs().flatMap(([from, to]) => {
      const reasons = this.orderOf(from, to);
      if (reasons === undefined) return [];
      return this.#sharedKeys(from, to).map((key) => written(from, to, key, reasons));
    });
  }

  #missedSteps(): readonly Step[] {
    return this.facts.reads.flatMap((read): Step[] => {
      const source = this.sourceOf(read);
      if (source === undefined || !this.happened[read.txn]) return [];
      return this.facts.accounts.flatMap(({ writes }, to): Step[] => {
        if (to === read.txn || to === source || !this.happened[to] || !writes.has(read.key)) {
          return [];
        }
        const reasons = source === INITIAL ? [] : this.orderOf(source, to);
        return reasons === undefined ? [] : [{ from: read.txn, to, relation: 'rw', read, reasons }];
      });
    });
  }

  /** Two different transactions that took effect. */
  #pairs(): readonly (readonly [number, number])[] {
    const all = [...this.happened.keys()].filter((txn) => this.happened[txn]);
    return all.flatMap((from) => all.flatMap((to) => (from === to ? [] : [[from, to] as const])));
  }
}

function written(from: number, to: number, key: string, reasons: Reasons): Step {
  return { from, to, relation: 'ww', key, reasons };
}

/** The shortest way to every transaction that comes later. */
function waysFrom(first: number, steps: readonly Step[]): ReadonlyMap<number, readonly Step[]> {
  const ways = new Map<number, readonly Step[]>();
  const queue: (readonly [number, readonly Step[]])[] = [[first, []]];
  for (const [txn, way] of queue) {
    for (const step of steps) {
      if (step.from !== txn || ways.has(step.to)) continue;
      const longer = [...way, step];
      ways.set(step.to, longer);
      queue.push([step.to, longer]);
    }
  }
  return ways;
}
