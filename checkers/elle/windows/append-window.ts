// Chooses windows such that every violation of strict serializability is within one of them.
//
// Anomalies other than cycles concern one key, and a window holds all of a key's history. For
// cycles, treat a path through indeterminate transactions as one edge, and take a shortest cycle of
// committed transactions. If A returned before B began, B must directly follow A, or the real-time
// edge would be a shortcut. Two such pairs A < B and C < D imply A < D or C < B, so there is at most
// one. All transactions except B therefore overlap, and are in progress at one moment. Each
// dependency of the cycle ends in one of them, or in an indeterminate transaction that leads to
// one. So the keys of these transactions suffice, however long ago the others ran.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op, Process } from '../../../src/history/types.ts';
import type { Operation } from '../../operations.ts';
import type { KeyIndex } from '../../windows/key-index.ts';
import { NeedsWholeHistory } from '../../windows/windowed-check.ts';
import { keysOf, type MicroOp, microOpsOf, project } from './projection.ts';

/** A range of event indexes, and the keys of all transactions that were in progress during it. */
interface Period {
  readonly first: number;
  readonly last: number;
  readonly keys: ReadonlySet<string>;
}

/** Divides the history into periods, each of which adds keys with `windowEvents` events. */
export function* periodsOf(
  history: Iterable<Op>,
  index: KeyIndex,
  windowEvents: number,
): Generator<Period> {
  const open = new Map<Process, readonly string[]>();
  let keys = new Set<string>();
  let first = 0;
  let events = 0;
  for (const op of history) {
    if (op.type !== 'invoke' || op.process === 'nemesis') {
      open.delete(op.process);
      continue;
    }
    if (events >= windowEvents) {
      yield { first, last: op.index - 1, keys };
      keys = new Set([...open.values()].flat());
      first = op.index;
      events = 0;
    }
    const used = keysOf(op);
    open.set(op.process, used);
    for (const key of used) {
      if (!keys.has(key)) events += index.eventsOn(key);
      keys.add(key);
    }
  }
  yield { first, last: Infinity, keys };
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
      const before = new Set(successors.flatMap((each) => this.#indeterminateBefore(each)));
      successors = [...before].filter((each) => !reached.has(each));
      for (const each of successors) reached.add(each);
      this.complete(successors.map(({ began }) => began.index));
    }
  }

  history(): History {
    return project(this.#transactions.values(), this.#keys);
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

  /** The indeterminate writers of the versions that a transaction read or appended to. */
  #indeterminateBefore(transaction: Operation): readonly Operation[] {
    const before: Operation[] = [];
    for (const [name, key, value = null] of performedBy(transaction)) {
      const { longest, writers } = this.#lists.get(key) as List;
      const seen: readonly Json[] = Array.isArray(value) ? value : [];
      const writer = writers.get(name === 'r' ? seen.at(-1) : elementBefore(longest, value));
      if (writer !== undefined && (writer.ended?.type ?? 'info') === 'info') before.push(writer);
    }
    return before;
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
