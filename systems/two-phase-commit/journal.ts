// What a node keeps on disk: one journal for both of its roles, so that one sync covers what it
// promised as a participant and what it decided as a coordinator.

import type { Storage } from '../../src/node/types.ts';
import { Journal } from '../wire/journal.ts';
import type { JournalRecord } from './records.ts';

export const FILE = 'transactions.journal';

export interface JournalEvents {
  /** Runs what waited for a sync. */
  run(callback: () => void): void;
  /** The disk refused: nothing may be assumed of what was written. */
  failed(error: unknown): void;
}

export class TransactionJournal extends Journal<JournalRecord> {
  readonly #storage: Storage;
  readonly #events: JournalEvents;

  readonly #compactCharacters: number;

  /** Smaller than `compactCharacters` it is never compacted. */
  constructor(storage: Storage, compactCharacters: number, events: JournalEvents) {
    super(storage, FILE);
    this.#compactCharacters = compactCharacters;
    this.#storage = storage;
    this.#events = events;
  }

  /** Calls back once all that was appended so far survives a crash. Never, where the disk fails. */
  whenSafe(callback: () => void): void {
    this.#storage.sync().then(() => this.#events.run(callback), this.#events.failed);
  }

  get isLarge(): boolean {
    return this.hasGrown(this.#compactCharacters);
  }
}
