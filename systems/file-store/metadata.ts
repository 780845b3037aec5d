// What the nodes agree on by Raft, as the state machine of their log: which path names which file,
// of which chunks that consists, and who keeps each of them (GFS, section 2.6).
//
// A chunk is under a lease: a version, and the nodes that keep it in that version, the first of
// which is the primary. The next lease is planned first. It begins once all of its holders have the
// chunk on disk under its version; none of them takes anything under the old lease any more.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, NodeId } from '../../src/node/types.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { FileError } from './file-error.ts';

export type Lease = { readonly version: number; readonly holders: readonly NodeId[] };

export type Chunk = {
  /** Without holders as long as the chunk is new. */
  readonly lease: Lease;
  /** Null unless holders change. */
  readonly next: Lease | null;
};

/** `id` is whatever its creator gave it. */
type File = { readonly id: Json; readonly chunks: readonly number[] };

/** One chunk of a file, for clients. */
export type Location = Lease & { readonly chunk: number };

export type MetadataCommand =
  | { readonly f: 'create'; readonly path: string; readonly file: Json }
  | { readonly f: 'rename'; readonly path: string; readonly to: string }
  | { readonly f: 'delete'; readonly path: string }
  /** Adds a chunk behind `last`, unless somebody else has. */
  | {
      readonly f: 'extend';
      readonly path: string;
      readonly last: number | null;
      readonly holders: readonly NodeId[];
    }
  /** Plans the lease after `version`. */
  | {
      readonly f: 'plan';
      readonly chunk: number;
      readonly version: number;
      readonly holders: readonly NodeId[];
    }
  /** The planned lease of this version begins. */
  | { readonly f: 'begin'; readonly chunk: number; readonly version: number };

type MetadataState = {
  readonly files: readonly (readonly [path: string, file: File])[];
  readonly chunks: readonly (readonly [number, Chunk])[];
  readonly named: number;
};

const UNHELD: Lease = { version: 0, holders: [] };

export class Metadata implements StateMachine {
  readonly #chunksMax: number;
  readonly #files = new Map<string, File>();
  readonly #chunks = new Map<number, Chunk>();
  #named = 0;
  /** Called when a lease is planned. */
  planned: () => void = () => undefined;

  constructor(chunksMax: number) {
    this.#chunksMax = chunksMax;
  }

  get size(): number {
    return this.#files.size + this.#chunks.size;
  }

  /** Those of all files. */
  get chunks(): ReadonlyMap<number, Chunk> {
    return this.#chunks;
  }

  /** The number of the last chunk that there ever was; they count from 1. */
  get named(): number {
    return this.#named;
  }

  locate(path: string): Body {
    const file = this.#files.get(path);
    if (file === undefined) return missing(path);
    const chunks = file.chunks.map((chunk): Location => {
      return { chunk, ...(this.#chunks.get(chunk)?.lease ?? UNHELD) };
    });
    return { type: 'locate_ok', file: file.id, chunks };
  }

  apply(_index: number, data: Json): Body {
    const command = data as MetadataCommand;
    if (command.f === 'plan' || command.f === 'begin') this.#changeLease(command);
    else {
      const refusal = this.#changeFile(command);
      if (refusal !== null) return refusal;
    }
    return { type: `${command.f}_ok` };
  }

  snapshot(): Json {
    const state: MetadataState = {
      files: [...this.#files],
      chunks: [...this.#chunks],
      named: this.#named,
    };
    return state;
  }

  restore(data: Json): void {
    const { files, chunks, named } = data as MetadataState;
    this.#files.clear();
    this.#chunks.clear();
    for (const [path, file] of files) this.#files.set(path, file);
    for (const [id, chunk] of chunks) this.#chunks.set(id, chunk);
    this.#named = named;
  }

  /** Null where it is done. */
  #changeFile(command: Exclude<MetadataCommand, { f: 'plan' | 'begin' }>): Body | null {
    const { f, path } = command;
    const file = this.#files.get(path);
    if (f === 'create') {
      if (file !== undefined) return existing(path);
      this.#files.set(path, { id: command.file, chunks: [] });
      return null;
    }
    if (file === undefined) return missing(path);
    if (f === 'extend') return this.#extend(path, file, command);
    if (f === 'rename' && this.#files.has(command.to)) return existing(command.to);
    this.#files.delete(path);
    if (f === 'rename') this.#files.set(command.to, file);
    // Whoever keeps them finds out that nobody needs them.
    else for (const chunk of file.chunks) this.#chunks.delete(chunk);
    return null;
  }

  #extend(
    path: string,
    { id, chunks }: File,
    { last, holders }: Extract<MetadataCommand, { f: 'extend' }>,
  ): Body | null {
    if ((chunks.at(-1) ?? null) !== last) return null;
    if (chunks.length >= this.#chunksMax) {
      const text = `${path} has ${chunks.length} chunks, and may have no more`;
      return { type: 'error', code: FileError.fileFull, text };
    }
    const chunk = ++this.#named;
    this.#files.set(path, { id, chunks: [...chunks, chunk] });
    this.#chunks.set(chunk, { lease: UNHELD, next: { version: 1, holders } });
    this.planned();
    return null;
  }

  #changeLease(command: Extract<MetadataCommand, { f: 'plan' | 'begin' }>): void {
    const { f, chunk: id, version } = command;
    const chunk = this.#chunks.get(id);
    if (chunk === undefined) return;
    const { lease, next } = chunk;
    if ((next ?? lease).version !== version) return;
    if (f === 'plan') {
      const { holders } = command;
      this.#chunks.set(id, { lease, next: { version: version + 1, holders } });
      this.planned();
    } else if (next !== null) this.#chunks.set(id, { lease: next, next: null });
  }
}

const missing = (path: string): Body => refused(`${path} does not exist`);
const existing = (path: string): Body => refused(`${path} exists`);

const refused = (text: string): Body => ({
  type: 'error',
  code: MaelstromError.preconditionFailed,
  text,
});
