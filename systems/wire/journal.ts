// The journal of a node: records of one kind in one file, each with a checksum, so that what a
// crash tore is told from what is damaged, and replaced as a whole when it is compacted, so that
// one atomic step leads from one whole state to the next.

import type { LazyText, Storage } from '../../src/node/types.ts';
import { frame, salvage, unframe } from './framing.ts';

const GROWTH_FACTOR = 3;

export class Journal<JournalRecord extends object> {
  readonly #storage: Storage;
  readonly #file: string;
  /** The default of `hasGrown`. */
  compactCharacters = 65_536;
  #size = 0;
  #rewrittenSize = 0;

  constructor(storage: Storage, file: string) {
    this.#storage = storage;
    this.#file = file;
  }

  /**
   * What the previous life left. `torn`: a crash cut the last record off, and it is left out unless
   * it is whole; the journal must be rewritten before anything is added. Throws
   * `CorruptRecordError` where what was synced is damaged.
   */
  load(): { readonly records: readonly JournalRecord[]; readonly torn: boolean } {
    const text = this.#storage.read(this.#file) ?? '';
    this.#size = text.length;
    return recordsIn<JournalRecord>(text);
  }

  /**
   * The same where damage is borne: records that do not check out are left out, and the journal is
   * rewritten without them.
   */
  loadWhole(): readonly JournalRecord[] {
    const texts = salvage(this.#storage.read(this.#file) ?? '');
    const records = texts.map((json) => JSON.parse(json) as JournalRecord);
    this.rewrite(records);
    return records;
  }

  /** Adds records. They survive a crash once the storage is synced. */
  append(records: readonly JournalRecord[]): void {
    if (records.length === 0) return;
    const text = textOf(records);
    this.#size += text.length;
    this.#storage.append(this.#file, text);
  }

  /** Puts `records` in place of everything. */
  rewrite(records: readonly JournalRecord[]): void {
    const text = textOf(records);
    this.#size = text.length;
    this.#rewrittenSize = text.length;
    this.#storage.replace(this.#file, text);
  }

  /**
   * Whether it is time to rewrite it: it has so many characters, and several times as many as when
   * it was rewritten last.
   */
  hasGrown(charactersMin = this.compactCharacters): boolean {
    return this.#size > Math.max(charactersMin, GROWTH_FACTOR * this.#rewrittenSize);
  }
}

/**
 * For records that nobody changes once they are written, and whose owner knows by itself when to
 * rewrite them. A simulated disk is given the records, and gives them back as they are, just as a
 * simulated network carries no text. A journal that is torn or damaged is read as text, all of it.
 */
export class LazyJournal<JournalRecord extends object> {
  readonly #journal: Journal<JournalRecord>;
  readonly #lazily: Storage['lazily'];
  readonly #file: string;

  constructor(storage: Storage, file: string) {
    this.#journal = new Journal(storage, file);
    this.#lazily = storage.lazily;
    this.#file = file;
  }

  load(): ReturnType<Journal<JournalRecord>['load']> {
    const parts = this.#lazily?.parts(this.#file) as readonly Written<JournalRecord>[] | null;
    if (!parts) return this.#journal.load();
    const records: JournalRecord[] = [];
    for (const part of parts) for (const record of part.records) records.push(record);
    return { records, torn: false };
  }

  append(records: readonly JournalRecord[]): void {
    if (this.#lazily === undefined || records.length === 0) this.#journal.append(records);
    else this.#lazily.append(this.#file, new Written(records));
  }

  rewrite(records: readonly JournalRecord[]): void {
    if (this.#lazily === undefined) this.#journal.rewrite(records);
    else this.#lazily.replace(this.#file, new Written(records));
  }
}

class Written<JournalRecord extends object> implements LazyText {
  readonly records: readonly JournalRecord[];

  constructor(records: readonly JournalRecord[]) {
    this.records = records;
  }

  text(): string {
    return textOf(this.records);
  }
}

/** What `Journal.load` makes of the text of a journal. */
export function recordsIn<JournalRecord>(text: string) {
  const { records, torn } = unframe(text);
  return { records: records.map((json) => JSON.parse(json) as JournalRecord), torn };
}

function textOf(records: readonly object[]): string {
  let text = '';
  for (const record of records) text += frame(JSON.stringify(record));
  return text;
}
