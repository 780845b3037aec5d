// A node as a chunk server: it keeps copies of chunks, orders the appends to those of which it is
// the primary (GFS, section 3.1), and gets what it is to have and has not from others (section
// 4.3).

import type { Json } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId } from '../../src/node/types.ts';
import { Disk } from '../wire/disk.ts';
import { Quorum } from '../wire/quorum.ts';
import { Copies, type Records } from './copies.ts';
import type { Lease, Metadata } from './metadata.ts';
import type { Settings } from './settings.ts';

/** How long the others are waited for: less than a client waits for an answer. */
const PATIENCE_MS = 300;

/** `full`: the record belongs into the next chunk; `unsure`: some may have it. */
export type Appended = number | 'full' | 'no-lease' | 'unsure';

/** By chunk the version of a lease. */
export type Versions = readonly (readonly [chunk: number, version: number])[];

/** What invariants look at. */
export interface ChunkServerView {
  readonly copies: Pick<Copies, 'known'>;
  /** The last record that a client was told of; null before there was any. */
  readonly told: {
    readonly chunk: number;
    readonly at: number;
    readonly holders: readonly NodeId[];
  } | null;
}

export class ChunkServer implements ChunkServerView {
  readonly copies: Copies;
  told: ChunkServerView['told'] = null;
  readonly #env: NodeEnv;
  readonly #metadata: Metadata;
  readonly #settings: Settings;
  readonly #disk: Disk;
  readonly #quorum: Quorum;
  /** Versions of planned leases for which the copy is on disk. */
  readonly #prepared = new Map<number, number>();
  readonly #preparing = new Set<number>();

  constructor(env: NodeEnv, metadata: Metadata, settings: Settings) {
    this.#env = env;
    this.#metadata = metadata;
    this.#settings = settings;
    this.copies = new Copies(env);
    this.#disk = new Disk(env);
    this.#quorum = new Quorum(env, (body) => this.serve(env.id, body));
  }

  /** As the primary of a chunk: gives the record its place, which all holders have to take over. */
  async append(chunk: number, record: Json): Promise<Appended> {
    const { lease, next } = this.#metadata.chunks.get(chunk) ?? {};
    const extent = this.copies.extent(chunk);
    const isPrimary = lease?.holders[0] === this.#env.id && next === null;
    if (!isPrimary || extent?.version !== lease.version) return 'no-lease';
    const { version, end: at } = extent;
    if (at >= this.#settings.chunkRecords) return 'full';
    this.copies.add(chunk, at, record);
    // Before anybody else has it: after a crash it must not give the same place to another one.
    await this.#disk.synced();
    const others = lease.holders.slice(1);
    const asked = this.#quorum.ask({ type: 'store', chunk, version, at, record }, others, {
      isEnough: (answers) => answers.length === others.length || answers.includes(false),
      patienceMs: PATIENCE_MS,
    });
    const isWaiting = others.length > 0 && !this.#env.bugs.has('early-ack');
    if (isWaiting && (await asked)?.every(Boolean) !== true) return 'unsure';
    this.told = { chunk, at, holders: lease.holders };
    return at;
  }

  /** What another node asks, or this one by way of a quorum. */
  serve(from: NodeId, body: Body): void {
    if (body.type === 'answer') {
      this.#quorum.answer(from, body);
      return;
    }
    const answer = body.type === 'store' ? this.#store(body) : this.#copy(body);
    this.#disk.afterSync(() => this.#quorum.reply(from, body, answer));
  }

  /** Chunks of which this node is to hold a planned lease, and is not ready for it. */
  planned(): readonly number[] {
    return [...this.#metadata.chunks].flatMap(([chunk, { next }]) => {
      if (!next?.holders.includes(this.#env.id) || this.#preparing.has(chunk)) return [];
      return this.#prepared.get(chunk) === next.version ? [] : [chunk];
    });
  }

  /** Gets ready for the planned lease of a chunk. */
  async prepare(chunk: number): Promise<void> {
    const { lease, next } = this.#metadata.chunks.get(chunk) ?? {};
    if (!lease || !next) return;
    this.#preparing.add(chunk);
    const isThere = await this.#bring(chunk, lease, next.version);
    if (isThere) await this.#disk.synced();
    this.#preparing.delete(chunk);
    if (isThere) this.#prepared.set(chunk, next.version);
  }

  /** What the leader must know: copies that are ready, and those that are damaged. */
  report(): { readonly ready: Versions; readonly damaged: Versions } {
    const ready: (readonly [number, number])[] = [];
    const damaged: (readonly [number, number])[] = [];
    for (const [chunk, { lease, next }] of this.#metadata.chunks) {
      if (next !== null) {
        if (this.#prepared.get(chunk) === next.version) ready.push([chunk, next.version]);
      } else if (lease.holders.includes(this.#env.id) && this.copies.extent(chunk) === null) {
        damaged.push([chunk, lease.version]);
      }
    }
    return { ready, damaged };
  }

  /** How many copies nobody needs any more, as far as this node knows; null: it has not looked. */
  get orphans(): number | null {
    return this.copies.present?.filter((chunk) => this.#isOrphan(chunk)).length ?? null;
  }

  /** Removes them. What this node knows must be what is committed by now. */
  collect(): void {
    this.copies.look(this.#metadata.named);
    for (const chunk of this.copies.present ?? []) {
      if (!this.#isOrphan(chunk)) continue;
      this.copies.remove(chunk);
      this.#prepared.delete(chunk);
    }
  }

  #isOrphan(chunk: number): boolean {
    const { lease, next } = this.#metadata.chunks.get(chunk) ?? {};
    return ![lease, next].some((one) => one?.holders.includes(this.#env.id));
  }

  /** As a holder. Whoever is ready for a later lease takes nothing under an older one. */
  #store({ chunk: id, version, at, record = null }: Body): boolean {
    const chunk = Number(id);
    const { version: known, end = 0 } = this.copies.extent(chunk) ?? {};
    if (known !== version) return false;
    this.copies.add(chunk, this.#env.bugs.has('own-order') ? end : Number(at), record);
    return true;
  }

  /** The records of a chunk for another node; null where they are not whole, or too old. */
  #copy({ chunk: id, version, since }: Body): Json {
    const chunk = Number(id);
    if ((this.copies.extent(chunk)?.version ?? 0) < Number(since)) return null;
    this.copies.raise(chunk, Number(version));
    return this.copies.records(chunk) as Json;
  }

  /**
   * Brings the copy of this node to a version, with all that was ever acknowledged; whether it can.
   * Who is no holder may have missed something, whatever the version of its copy (section 4.5): it
   * may have got that when it gave the others theirs.
   */
  async #bring(chunk: number, { holders, version: since }: Lease, version: number) {
    const isHolder = holders.includes(this.#env.id) || this.#env.bugs.has('stale-replica');
    if (isHolder && this.copies.extent(chunk) !== null) {
      this.copies.raise(chunk, version);
      return true;
    }
    const sources = holders.filter((node) => node !== this.#env.id);
    const body = { type: 'copy', chunk, version, since };
    const records = holders.length === 0 ? [] : await this.#fetch(body, sources);
    if (records === null) return false;
    this.copies.replace(chunk, version, records);
    return true;
  }

  /** From the first that has them. */
  async #fetch(body: Body, sources: readonly NodeId[]): Promise<Records | null> {
    const isWhole = (answer: Json): boolean => answer !== null;
    const answers = await this.#quorum.ask(body, sources, {
      isEnough: (given) => given.some(isWhole) || given.length === sources.length,
      patienceMs: PATIENCE_MS,
    });
    return (answers?.find(isWhole) ?? null) as Records | null;
  }
}
