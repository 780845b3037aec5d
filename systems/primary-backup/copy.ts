// A node's copy of the store, and how much of it is on its disk: a snapshot, and the operations
// that were written since. What is written is carried out later, once the primary may answer it.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { Disk } from '../wire/disk.ts';
import { Journal } from '../wire/journal.ts';
import { compactCharactersOf } from '../wire/journal-options.ts';

/** How far a copy is: `index` operations, and the latest view that it has joined. */
export type Extent = { readonly view: number; readonly index: number };

/** What a primary hands over. */
export type Contents = Extent & {
  /** Views in their order, and how many operations there were when each began. */
  readonly starts: readonly (readonly [view: number, index: number])[];
  readonly state: Json;
};

export type CopyRecord = { readonly contents: Contents } | { readonly operation: Json };

const STARTS_MAX = 1_000;

export class Copy {
  readonly machine: StateMachine;
  readonly #disk: Disk;
  readonly #journal: Journal<CopyRecord>;
  /** Written, and not carried out yet. */
  #waiting: Json[] = [];
  #starts: Contents['starts'] = [];
  view = 0;
  /** Operations carried out. */
  applied = 0;
  /** What no crash takes away. */
  durable: Extent = { view: 0, index: 0 };

  constructor(env: NodeEnv, machine: StateMachine) {
    this.#disk = new Disk(env);
    this.machine = machine;
    this.#journal = new Journal(env.storage, 'copy.journal');
    this.#journal.compactCharacters = compactCharactersOf(env.options);
  }

  /** Operations written. */
  get index(): number {
    return this.applied + this.#waiting.length;
  }

  /**
   * A number for the latest operation that was carried out. Two views may each have one of the same
   * index, of which one was lost.
   */
  get name(): number {
    return this.view * 2 ** 32 + this.applied;
  }

  /** Throws `CorruptRecordError` where what was synced is damaged. */
  load(): void {
    const { records, torn } = this.#journal.load();
    for (const record of records) {
      if ('contents' in record) this.#restore(record.contents);
      else this.#waiting.push(record.operation);
    }
    this.#applyAll();
    if (torn) this.#rewrite();
    this.durable = { view: this.view, index: this.index };
  }

  write(operation: Json): void {
    this.#waiting.push(operation);
    if (this.#journal.hasGrown()) this.#rewrite();
    else this.#journal.append([{ operation }]);
  }

  /** Carries out the next operation that was written. There is one; null changes nothing. */
  applyNext(): Json {
    const operation = this.#waiting.shift() ?? null;
    this.applied++;
    return operation === null ? null : this.machine.apply(this.name, operation);
  }

  /** Joins a view as its primary, with all that was written in those before. */
  begin(view: number): void {
    this.#applyAll();
    const starts = [...this.#starts, [view, this.index] as const].slice(-STARTS_MAX);
    this.install({ ...this.contents(), view, starts });
  }

  /**
   * Joins a view with what its primary has, in place of everything. Returns how many operations the
   * others went on without.
   */
  install(contents: Contents): number {
    const next = contents.starts.find(([view]) => view > this.view);
    const lost = Math.max(0, this.index - (next?.[1] ?? this.index));
    this.#restore(contents);
    this.#rewrite();
    return lost;
  }

  contents(): Contents {
    const { view, applied: index } = this;
    return { view, index, starts: this.#starts, state: this.machine.snapshot() };
  }

  /** Calls back once no crash takes away what was written so far; never where the disk fails. */
  whenDurable(callback: () => void): void {
    const written: Extent = { view: this.view, index: this.index };
    this.#disk.afterSync(() => {
      if (isBehind(this.durable, written)) this.durable = written;
      callback();
    });
  }

  #applyAll(): void {
    while (this.#waiting.length > 0) this.applyNext();
  }

  #restore({ view, index, starts, state }: Contents): void {
    this.machine.restore(state);
    this.#waiting = [];
    this.#starts = starts;
    this.view = view;
    this.applied = index;
  }

  #rewrite(): void {
    const operations = this.#waiting.map((operation) => ({ operation }));
    this.#journal.rewrite([{ contents: this.contents() }, ...operations]);
  }
}

export const isBehind = (a: Extent, b: Extent): boolean =>
  a.view === b.view ? a.index < b.index : a.view < b.view;
