// What a node has been told: chunks, each with a number among those of the life of the node that it
// was first told to. Of every such life a node has the first so many, so one number for each says
// what it has and what it lacks (Demers et al. 1987, section 1.3).

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import { checksum } from '../wire/checksum.ts';
import { Disk } from '../wire/disk.ts';
import { Journal } from '../wire/journal.ts';

export type Chunk = {
  /** A life of a node; a disk that forgot something is no reason to give a number twice. */
  readonly origin: string;
  /** From 1 on. */
  readonly number: number;
  readonly value: Json;
  /** Over all that; whoever gets the chunk holds it against that. */
  readonly sum: string;
};

/** By origin: how many chunks somebody has. */
export type Digest = { readonly [origin: string]: number };

/** In one message. */
const CHUNKS_MAX = 100;

export class Chunks {
  readonly #disk: Disk;
  readonly #journal: Journal<Chunk>;
  readonly #bugs: ReadonlySet<string>;
  readonly #byOrigin = new Map<string, Chunk[]>();
  /** By origin: how many the disk has. */
  readonly #synced = new Map<string, number>();

  constructor(env: NodeEnv) {
    this.#disk = new Disk(env);
    this.#bugs = env.bugs;
    this.#journal = new Journal(env.storage, 'chunks');
  }

  /** What a damaged disk has lost comes from the others. */
  load(): void {
    for (const chunk of this.#journal.loadWhole()) this.#keep(chunk);
    for (const [origin, { length }] of this.#byOrigin) this.#synced.set(origin, length);
  }

  all(): ReadonlyMap<string, readonly Chunk[]> {
    return this.#byOrigin;
  }

  /** What is on disk. */
  digest(): Digest {
    return Object.fromEntries(this.#synced);
  }

  /** A new chunk of this origin, once the disk has it. */
  async make(origin: string, value: Json): Promise<Chunk> {
    const number = (this.#byOrigin.get(origin)?.length ?? 0) + 1;
    const chunk = { origin, number, value, sum: sumOf(origin, number, value) };
    await this.take([chunk]);
    return chunk;
  }

  /** Takes in what is new and whole, and resolves once the disk has it. */
  async take(chunks: readonly Chunk[]): Promise<void> {
    const fresh = chunks.filter((chunk) => isWhole(chunk) && this.#keep(chunk));
    if (fresh.length === 0) return;
    this.#journal.append(fresh);
    if (!this.#bugs.has('unsynced-chunks')) await this.#disk.synced();
    for (const { origin, number } of fresh) {
      this.#synced.set(origin, Math.max(number, this.#synced.get(origin) ?? 0));
    }
  }

  /** What somebody with this digest lacks: not all at once, and in order. */
  lackedBy(digest: Digest): readonly Chunk[] {
    const lacked: Chunk[] = [];
    for (const [origin, chunks] of this.#byOrigin) {
      lacked.push(...chunks.slice(digest[origin] ?? 0, (digest[origin] ?? 0) + CHUNKS_MAX));
    }
    return lacked.slice(0, CHUNKS_MAX);
  }

  /** False for one that it has, or that does not follow. */
  #keep(chunk: Chunk): boolean {
    const chunks = this.#byOrigin.get(chunk.origin) ?? [];
    const isNext = chunk.number === chunks.length + 1;
    if (!isNext && !(this.#bugs.has('gaps-skipped') && chunk.number > chunks.length)) return false;
    chunks.push(chunk);
    this.#byOrigin.set(chunk.origin, chunks);
    return true;
  }
}

export function isWhole({ origin, number, value, sum }: Chunk): boolean {
  return sum === sumOf(origin, number, value);
}

function sumOf(origin: string, number: number, value: Json): string {
  return checksum(JSON.stringify([origin, number, value]));
}
