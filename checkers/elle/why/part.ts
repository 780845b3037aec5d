// A part of a history by itself: some transactions, and of what they read only what they left each
// other. What the others did is not known then, so that a part contradicts itself only if the whole
// history does, whatever else it contains.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';

/** A transaction's events; one of them may not have been recorded. */
export interface Pair {
  readonly invocation: Op | undefined;
  readonly completion: Op | undefined;
}

export type MicroOp = readonly [name: string, key: Json, value: Json];

/** The number by which every report knows a transaction. */
export function numberOf({ invocation, completion }: Pair): number {
  return (invocation ?? completion)!.index;
}

/** What a transaction did, or asked for where nothing else is known. */
export function microOpsOf({ invocation, completion }: Pair): readonly MicroOp[] {
  const value = completion?.value ?? invocation?.value;
  return (Array.isArray(value) ? value : []) as unknown as readonly MicroOp[];
}

/** The transactions with these numbers, or all, in the order in which they began. */
export function pairsOf(
  history: History,
  numbers: readonly number[] = history.map(({ index }) => index),
): readonly Pair[] {
  const wanted = new Set(numbers);
  const open = new Map<Op['process'], Op>();
  const pairs: Pair[] = [];
  for (const op of history) {
    const invocation = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else {
      open.delete(op.process);
      if (wanted.has((invocation ?? op).index)) pairs.push({ invocation, completion: op });
    }
  }
  for (const invocation of open.values()) {
    if (wanted.has(invocation.index)) pairs.push({ invocation, completion: undefined });
  }
  return pairs.sort((a, b) => numberOf(a) - numberOf(b));
}

/** Who read the longest list of each key that the transactions wrote: it shows their order. */
export function longestReaders(history: History, pairs: readonly Pair[]): readonly number[] {
  const longest = new Map<string, { readonly length: number; readonly reader: number }>();
  for (const [name, key] of pairs.flatMap(microOpsOf)) {
    if (name !== 'r') longest.set(JSON.stringify(key), { length: 0, reader: -1 });
  }
  const invoked = new Map<Op['process'], number>();
  for (const op of history) {
    if (op.type === 'invoke') invoked.set(op.process, op.index);
    if (op.type !== 'ok' || !Array.isArray(op.value)) continue;
    for (const [name, keyed, value] of op.value as unknown as readonly MicroOp[]) {
      if (name !== 'r' || !Array.isArray(value)) continue;
      const key = JSON.stringify(keyed);
      if (value.length <= (longest.get(key)?.length ?? Number.POSITIVE_INFINITY)) continue;
      longest.set(key, { length: value.length, reader: invoked.get(op.process) ?? op.index });
    }
  }
  return [...longest.values()].map(({ reader }) => reader);
}

/** Cuts parts out of a history. */
export class Parts {
  /** How many writes there are of each value that the transactions wrote or read. */
  readonly #writes = new Map<string, number>();
  /** The numbers of all who wrote any of these. */
  readonly writers = new Set<number>();
  readonly #initial: Json;

  /** `initial`: what a register holds, besides null, before its first write. */
  constructor(history: History, pairs: readonly Pair[], initial: Json) {
    this.#initial = initial;
    const values = new Set<Json>();
    for (const [name, key, value] of pairs.flatMap(microOpsOf)) {
      for (const each of name === 'r' && Array.isArray(value) ? value : [value]) {
        values.add(each);
        this.#writes.set(nameOf(key, each), 0);
      }
    }
    const isAsked = history.some(({ type }) => type === 'invoke');
    for (const op of history) {
      if ((op.type === 'invoke') !== isAsked || !Array.isArray(op.value)) continue;
      for (const [name, key, value] of op.value as unknown as readonly MicroOp[]) {
        // Values are mostly numbers: most of a long history is passed over quickly.
        if (name === 'r' || (typeof value !== 'object' && !values.has(value))) continue;
        const count = this.#writes.get(nameOf(key, value));
        if (count === undefined) continue;
        this.#writes.set(nameOf(key, value), count + 1);
        this.writers.add(op.index);
      }
    }
  }

  /** The events of some of the transactions, with the reads that tell something of them. */
  of(pairs: readonly Pair[]): History {
    const written = new Map<string, number>();
    for (const [name, key, value] of pairs.flatMap(microOpsOf)) {
      if (name === 'r') continue;
      written.set(nameOf(key, value), (written.get(nameOf(key, value)) ?? 0) + 1);
    }
    // Where another transaction wrote the same, it may have been that one that was read from.
    const isKnown = (key: Json, value: Json) => {
      const count = written.get(nameOf(key, value)) ?? 0;
      return count > 0 && count >= (this.#writes.get(nameOf(key, value)) ?? 0);
    };
    return pairs
      .flatMap(({ invocation, completion }) => [
        ...(invocation === undefined ? [] : [invocation]),
        ...(completion === undefined ? [] : [this.#without(completion, isKnown)]),
      ])
      .sort((a, b) => a.index - b.index);
  }

  #without(op: Op, isKnown: (key: Json, value: Json) => boolean): Op {
    if (!Array.isArray(op.value)) return op;
    const value = (op.value as unknown as readonly MicroOp[]).flatMap(
      ([name, key, result]): Json[] => {
        if (name !== 'r' || result === null) return [[name, key, result]];
        if (Array.isArray(result)) {
          return [[name, key, result.filter((each) => isKnown(key, each))]];
        }
        const isRight = result === this.#initial || isKnown(key, result);
        return isRight ? [[name, key, result]] : [];
      },
    );
    return { ...op, value };
  }
}

function nameOf(key: Json, value: Json): string {
  return JSON.stringify([key, value]);
}
