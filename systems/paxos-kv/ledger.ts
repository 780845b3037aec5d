// What a replica keeps on disk, as the priests of "The Part-Time Parliament" do in their ledgers:
// its promise, its votes, and the state that took the place of the earliest ones.

import type { Storage } from '../../src/node/types.ts';
import { Journal } from '../wire/journal.ts';
import type { Acceptor } from './acceptor.ts';
import type { Snapshot, Vote } from './messages.ts';

export type LedgerRecord =
  { readonly promised: number } | { readonly vote: Vote } | { readonly snapshot: Snapshot };

export class Ledger {
  /** The latest; that of slot 0 is the state in which all begin. */
  snapshot: Snapshot = { slot: 0, state: null };
  readonly #journal: Journal<LedgerRecord>;
  readonly #acceptor: Acceptor;

  constructor(storage: Storage, acceptor: Acceptor) {
    this.#journal = new Journal(storage, 'paxos.ledger');
    this.#acceptor = acceptor;
  }

  /** Gives the acceptor what it had. Throws `CorruptRecordError` where the disk is damaged. */
  load(): void {
    const { records, torn } = this.#journal.load();
    for (const record of records) {
      if ('promised' in record) this.#acceptor.promise(record.promised);
      else if ('vote' in record) this.#acceptor.vote([record.vote]);
      else this.snapshot = record.snapshot;
    }
    if (torn) this.compact(this.snapshot);
  }

  promised(ballot: number): void {
    this.#journal.append([{ promised: ballot }]);
  }

  voted(votes: readonly Vote[]): void {
    this.#journal.append(votes.map((vote) => ({ vote })));
  }

  /** Puts a snapshot in place of all votes that led to it. */
  compact(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    this.#acceptor.forget(snapshot.slot);
    const { promised, votes } = this.#acceptor;
    const kept = [...votes.values()].map((vote) => ({ vote }));
    this.#journal.rewrite([{ snapshot }, { promised }, ...kept]);
  }
}
