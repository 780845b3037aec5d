// The copies of chunks on the disk of one node: a file each, of records with checksums (GFS,
// section 5.2), and among them the versions that the copy has had (section 4.5).
//
//   {version: 1}   {at: 0, record: 17}   {at: 1, record: 4}   {version: 2}   {at: 2, record: 9}
//
// Of two records at one place the later one counts: what only some had taken when a lease ended is
// written over in the next.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import { CorruptRecordError } from '../wire/framing.ts';
import { Journal } from '../wire/journal.ts';

type Line = { readonly version: number } | { readonly at: number; readonly record: Json };

export type Records = readonly (readonly [at: number, record: Json])[];

/** Of a copy that is whole. */
interface Extent {
  readonly version: number;
  /** The place behind its last record. */
  readonly end: number;
}

export class Copies {
  readonly #env: NodeEnv;
  /** Of those that were looked at in this life; null: absent, or damaged. */
  readonly #extents = new Map<number, Extent | null>();
  #present: Set<number> | null = null;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** As far as this life knows of any, for invariants. */
  get known(): ReadonlyMap<number, Extent | null> {
    return this.#extents;
  }

  /** Null where there is no copy that is whole. */
  extent(chunk: number): Extent | null {
    if (!this.#extents.has(chunk)) this.records(chunk);
    return this.#extents.get(chunk) ?? null;
  }

  /** Read from the disk each time, since it may have been damaged since the last. */
  records(chunk: number): Records | null {
    const lines = this.#load(chunk);
    let version = 0;
    const records = new Map<number, Json>();
    for (const line of lines ?? []) {
      if ('version' in line) ({ version } = line);
      else records.set(line.at, line.record);
    }
    const isWhole = version > 0;
    const end = Math.max(-1, ...records.keys()) + 1;
    this.#extents.set(chunk, isWhole ? { version, end } : null);
    return isWhole ? [...records].sort(([one], [other]) => one - other) : null;
  }

  /** Chunks of which there is anything on disk; null before anybody has looked in this life. */
  get present(): readonly number[] | null {
    return this.#present && [...this.#present];
  }

  /** Looks for them, unless that was done; `last` is the last chunk that there may be. */
  look(last: number): void {
    if (this.#present !== null) return;
    const all = Array.from({ length: last }, (_, place) => place + 1);
    this.#present = new Set(all.filter((chunk) => this.#env.storage.read(fileOf(chunk)) !== null));
  }

  add(chunk: number, at: number, record: Json): void {
    const { version = 0, end = 0 } = this.extent(chunk) ?? {};
    this.#journal(chunk).append([{ at, record }]);
    this.#extents.set(chunk, { version, end: Math.max(end, at + 1) });
  }

  /** Versions only rise. */
  raise(chunk: number, version: number): void {
    const extent = this.extent(chunk);
    if (extent === null || extent.version >= version) return;
    this.#journal(chunk).append([{ version }]);
    this.#extents.set(chunk, { ...extent, version });
  }

  replace(chunk: number, version: number, records: Records): void {
    const lines = records.map(([at, record]) => ({ at, record }));
    this.#journal(chunk).rewrite([{ version }, ...lines]);
    this.#present?.add(chunk);
    this.#extents.set(chunk, { version, end: (records.at(-1)?.[0] ?? -1) + 1 });
  }

  remove(chunk: number): void {
    this.#env.storage.remove(fileOf(chunk));
    this.#extents.delete(chunk);
    this.#present?.delete(chunk);
  }

  #load(chunk: number): readonly Line[] | null {
    const journal = this.#journal(chunk);
    try {
      const { records, torn } = journal.load();
      if (torn) journal.rewrite(records);
      return records;
    } catch (error) {
      if (!(error instanceof CorruptRecordError)) throw error;
      const isChecked = !this.#env.bugs.has('unchecked-chunk');
      if (isChecked) this.#env.log('chunk-damaged', { chunk, why: error.message });
      return isChecked ? null : unchecked(this.#env.storage.read(fileOf(chunk)) ?? '');
    }
  }

  #journal(chunk: number): Journal<Line> {
    return new Journal(this.#env.storage, fileOf(chunk));
  }
}

const fileOf = (chunk: number): string => `chunk-${chunk}`;

/** Planted bug `unchecked-chunk`: whatever can be read, right or wrong. */
function unchecked(text: string): readonly Line[] {
  return text.split('\n').flatMap((line) => {
    try {
      return [JSON.parse(line.slice(line.indexOf('{'))) as Line];
    } catch {
      return [];
    }
  });
}
