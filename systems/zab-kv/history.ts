// What a node keeps on its disk: the history of transactions that it has accepted, and the epochs
// that it is bound to. A transaction has a zxid: the epoch of the leader that proposed it, and its
// place in the history. Leaders only add to what they began with, so two histories that have the
// same zxid are the same up to there.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import { Disk } from '../wire/disk.ts';
import { Journal } from '../wire/journal.ts';

/** Places count from 1; 0 is before the first. */
export type Zxid = { readonly epoch: number; readonly place: number };

export type Transaction = {
  readonly epoch: number;
  /** Names the request that it carries out. */
  readonly request: string;
  /** Null changes nothing. */
  readonly command: Json;
};

/** The state after the transaction with this zxid. */
export type Snapshot = Zxid & { readonly state: Json };

/** What histories are compared by: the last epoch that was accepted, and the last zxid. */
export type Standing = Zxid & { readonly accepted: number };

/** For each epoch, from the first on, the last place that has a transaction of it. */
export type EpochEnds = readonly (readonly [epoch: number, place: number])[];

/** Puts `transactions` after a place, or after a snapshot that takes the place of everything. */
export type Difference = {
  readonly after: number;
  readonly snapshot: Snapshot | null;
  readonly transactions: readonly Transaction[];
};

type JournalRecord =
  /** Takes the place of all that was before. */
  | { readonly kind: 'snapshot'; readonly snapshot: Snapshot }
  | { readonly kind: 'promise'; readonly epoch: number; readonly to: NodeId }
  /** An epoch was accepted, or more of it: what was after `after` is void. */
  | ({ readonly kind: 'accept'; readonly epoch: number } & Omit<Difference, 'snapshot'>);

export class History {
  readonly #journal: Journal<JournalRecord>;
  readonly disk: Disk;
  /** The paper's f.p, and who asked for it: two leaders may come upon the same number. */
  promised: { readonly epoch: number; readonly to: NodeId } = { epoch: 0, to: '' };
  /** The paper's f.a. */
  accepted = 0;
  snapshot: Snapshot = { epoch: 0, place: 0, state: null };
  /** Those after the snapshot. */
  #transactions: Transaction[] = [];

  /** Begins with what the last life left. Throws `CorruptRecordError` where that is damaged. */
  constructor(env: NodeEnv) {
    this.disk = new Disk(env);
    this.#journal = new Journal(env.storage, 'zab.journal');
    const { records, torn } = this.#journal.load();
    for (const record of records) this.#carryOut(record);
    if (env.bugs.has('volatile-epochs')) {
      this.promised = { epoch: 0, to: '' };
      this.accepted = 0;
    }
    if (torn) this.#rewrite();
  }

  get last(): Zxid {
    const { epoch, place } = this.snapshot;
    const last = this.#transactions.at(-1);
    return { epoch: last?.epoch ?? epoch, place: place + this.#transactions.length };
  }

  get standing(): Standing {
    return { accepted: this.accepted, ...this.last };
  }

  get ends(): EpochEnds {
    const { epoch: first, place } = this.snapshot;
    const ends = new Map([[first, place]]);
    for (const [index, { epoch }] of this.#transactions.entries()) {
      ends.set(epoch, place + index + 1);
    }
    return [...ends];
  }

  /** The transactions after a place, up to another one. */
  between(after: number, place = this.last.place): Transaction[] {
    return this.#transactions.slice(after - this.snapshot.place, place - this.snapshot.place);
  }

  promise(epoch: number, to: NodeId): void {
    this.#write({ kind: 'promise', epoch, to });
  }

  /** Takes over what a leader has. */
  accept(epoch: number, { snapshot, after, transactions }: Difference): void {
    if (snapshot !== null) this.#startFrom(snapshot, []);
    this.#write({ kind: 'accept', epoch, after, transactions });
  }

  append(transaction: Transaction): void {
    const { accepted: epoch, last } = this;
    this.#write({ kind: 'accept', epoch, after: last.place, transactions: [transaction] });
  }

  /** What makes a history whose epochs end there the same as this one. */
  differenceTo(ends: EpochEnds): Difference {
    const own = new Map(this.ends);
    const [epoch, place] = ends.findLast(([end]) => own.has(end)) ?? [0, -1];
    const common = Math.min(place, own.get(epoch) ?? -1);
    const snapshot = common < this.snapshot.place ? this.snapshot : null;
    const after = snapshot?.place ?? common;
    return { after, snapshot, transactions: this.between(after) };
  }

  /** Puts the state at `place` in the place of what led there. */
  compact(place: number, state: Json): void {
    const epoch = this.between(place - 1, place)[0]?.epoch ?? this.snapshot.epoch;
    this.#startFrom({ epoch, place, state }, this.between(place));
  }

  #startFrom(snapshot: Snapshot, transactions: Transaction[]): void {
    this.snapshot = snapshot;
    this.#transactions = transactions;
    this.#rewrite();
  }

  #write(record: JournalRecord): void {
    this.#journal.append([record]);
    this.#carryOut(record);
  }

  #carryOut(record: JournalRecord): void {
    if (record.kind === 'snapshot') this.snapshot = record.snapshot;
    else if (record.kind === 'promise') this.promised = { epoch: record.epoch, to: record.to };
    else {
      this.accepted = record.epoch;
      this.#transactions.length = record.after - this.snapshot.place;
      this.#transactions.push(...record.transactions);
    }
  }

  #rewrite(): void {
    const { snapshot, promised, accepted: epoch } = this;
    const transactions = this.#transactions;
    this.#journal.rewrite([
      { kind: 'snapshot', snapshot },
      { kind: 'promise', ...promised },
      { kind: 'accept', epoch, after: snapshot.place, transactions },
    ]);
  }
}

/** Whether `one` is the later history. */
export function isLater(one: Standing, other: Standing, bugs: NodeEnv['bugs']): boolean {
  if (one.accepted !== other.accepted) return one.accepted > other.accepted;
  if (bugs.has('epoch-only-election')) return false;
  return one.epoch === other.epoch ? one.place > other.place : one.epoch > other.epoch;
}
