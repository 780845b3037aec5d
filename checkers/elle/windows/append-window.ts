// The transactions on the keys of one period, and on the keys of the indeterminate transactions
// that lead to it. choose-windows.ts explains why these suffice.

import type { Json } from '../../../src/base/json.ts';
import type { History } from '../../../src/history/types.ts';
import type { Operation } from '../../operations.ts';
import type { KeyIndex } from '../../windows/key-index.ts';
import { NeedsWholeHistory } from '../../windows/windowed-check.ts';
import { keysOf, type MicroOp, microOpsOf, project } from './projection.ts';

/** A range of event indexes, and the keys of the transactions in progress during it. */
interface Period {
  readonly first: number;
  readonly last: number;
  readonly keys: ReadonlySet<string>;
}

interface List {
  /** The longest list that a committed transaction read. */
  longest: readonly Json[];
  readonly writers: Map<Json | undefined, Operation>;
}

export class AppendWindow {
  readonly #index: KeyIndex;
  readonly #keys = new Set<string>();
  readonly #lists = new Map<MicroOp[1], List>();
  /** By the index of the invocation. */
  readonly #transactions = new Map<number, Operation>();

  /** Throws `NeedsWholeHistory`. */
  constructor(index: KeyIndex, { first, last, keys }: Period) {
    this.#index = index;
    this.#load([...keys]);
    const reached = new Set<Operation>();
    let successors = [...this.#transactions.values()].filter(
      ({ began, ended }) => ended?.type === 'ok' && ended.index >= first && began.index <= last,
    );
    while (successors.length > 0) {
      const before = new Set<Operation>();
      for (const transaction of successors) {
        for (const mop of performedBy(transaction)) {
          const writer = this.#indeterminateBefore(mop);
          if (writer !== undefined && !reached.has(writer)) before.add(writer);
        }
      }
      successors = [...before];
      for (const each of successors) reached.add(each);
      this.complete(successors.map(({ began }) => began.index));
    }
  }

  history(): History {
    return project(this.#transactions.values(), this.#keys);
  }

  /** The keys of which a read that completed after this index ends in an indeterminate append. */
  *keysReadFromIndeterminate(after: number): Generator<string> {
    for (const { ended } of this.#transactions.values()) {
      if (ended?.type !== 'ok' || ended.index <= after) continue;
      for (const mop of microOpsOf(ended)) {
        if (this.#indeterminateBefore(mop) !== undefined) yield String(mop[1]);
      }
    }
  }

  /** Whether the window has all keys of the transactions with these indexes. */
  isComplete(ops: readonly number[]): boolean {
    return this.#missingKeys(ops).length === 0;
  }

  complete(ops: readonly number[]): void {
    this.#load(this.#missingKeys(ops));
  }

  #missingKeys(ops: readonly number[]): readonly string[] {
    return ops
      .flatMap((index) => this.#transactions.get(index)?.began ?? [])
      .flatMap(keysOf)
      .filter((key) => !this.#keys.has(key));
  }

  #load(keys: readonly string[]): void {
    if (keys.length === 0) return;
    const added = new Set(keys);
    for (const key of added) this.#keys.add(key);
    this.#index.checkSize(this.#keys);
    for (const loaded of this.#index.operationsOn(added)) {
      const transaction = this.#transactions.get(loaded.began.index) ?? loaded;
      this.#transactions.set(loaded.began.index, transaction);
      for (const mop of performedBy(transaction)) {
        if (added.has(String(mop[1]))) this.#note(transaction, mop);
      }
    }
  }

  #note(transaction: Operation, [name, key, value]: MicroOp): void {
    const list = this.#lists.get(key) ?? { longest: [], writers: new Map() };
    this.#lists.set(key, list);
    if (name === 'r') {
      const isRead = transaction.ended?.type === 'ok' && Array.isArray(value);
      if (isRead && value.length > list.longest.length) list.longest = value;
    } else if (list.writers.has(value)) {
      throw new NeedsWholeHistory(`${JSON.stringify(value)} was appended to key ${key} twice`);
    } else list.writers.set(value, transaction);
  }

  /** The writer of the version that was read or appended to, if it is indeterminate. */
  #indeterminateBefore([name, key, value = null]: MicroOp): Operation | undefined {
    const list = this.#lists.get(key);
    if (list === undefined) return undefined;
    const seen: readonly Json[] = Array.isArray(value) ? value : [];
    const writer = list.writers.get(
      name === 'r' ? seen.at(-1) : elementBefore(list.longest, value),
    );
    return (writer?.ended?.type ?? 'info') === 'info' ? writer : undefined;
  }
}

function performedBy({ began, ended }: Operation): readonly MicroOp[] {
  return microOpsOf(ended?.type === 'ok' ? ended : began);
}

/** An append that no read shows came after the whole list. */
function elementBefore(list: readonly Json[], element: Json): Json | undefined {
  const position = list.indexOf(element);
  return list[(position < 0 ? list.length : position) - 1];
}
