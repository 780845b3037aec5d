// One copy of the registers. What it answers with is on its disk: nobody is told of a version that
// a crash could take back.

import type { NodeEnv } from '../../src/node/types.ts';
import { Disk } from '../wire/disk.ts';
import { Journal } from '../wire/journal.ts';
import { compactCharactersOf } from '../wire/journal-options.ts';
import { type isLater, type Stamp, UNWRITTEN, type Version } from './stamps.ts';

/** A version, and what it is a version of. */
export interface KeyVersion extends Version {
  readonly key: string;
}

export const FILE = 'registers.journal';

export class Replica {
  readonly #disk: Disk;
  readonly #journal: Journal<KeyVersion>;
  readonly #order: typeof isLater;
  /** With what is not synced yet. */
  readonly #written = new Map<string, Version>();
  readonly #synced = new Map<string, Version>();
  /** Keys whose synced version has changed, in the order of the changes. */
  readonly changes: string[] = [];

  constructor(env: NodeEnv, order: typeof isLater) {
    this.#disk = new Disk(env);
    this.#journal = new Journal(env.storage, FILE);
    this.#journal.compactCharacters = compactCharactersOf(env.options);
    this.#order = order;
  }

  /** What is on disk, by key. */
  get synced(): ReadonlyMap<string, Version> {
    return this.#synced;
  }

  load(): void {
    const { records, torn } = this.#journal.load();
    for (const { key, ...version } of records) {
      if (this.#order(version.stamp, this.#stampOf(this.#written, key))) {
        this.#written.set(key, version);
        this.#synced.set(key, version);
      }
    }
    if (torn) this.#compact();
  }

  read(key: string): Version {
    return this.#synced.get(key) ?? UNWRITTEN;
  }

  /** What is written, whether or not the disk has it yet, of the keys that are wanted. */
  written(isWanted: (key: string) => boolean): readonly KeyVersion[] {
    return [...this.#written].flatMap(([key, version]) =>
      isWanted(key) ? [{ key, ...version }] : [],
    );
  }

  /** Resolves once the disk has these versions of their keys or later ones; never if it fails. */
  async store(versions: readonly KeyVersion[]): Promise<void> {
    const fresh: KeyVersion[] = [];
    for (const { key, ...version } of versions) {
      if (!this.#order(version.stamp, this.#stampOf(this.#written, key))) continue;
      this.#written.set(key, version);
      fresh.push({ key, ...version });
    }
    if (fresh.length > 0) {
      if (this.#journal.hasGrown()) this.#compact();
      else this.#journal.append(fresh);
    }
    const isSynced = ({ key, stamp }: KeyVersion) =>
      !this.#order(stamp, this.#stampOf(this.#synced, key));
    if (versions.every(isSynced)) return;
    const written = versions.map(({ key }) => [key, this.#written.get(key)] as const);
    await this.#disk.synced();
    for (const [key, version] of written) {
      if (version === undefined) continue;
      if (!this.#order(version.stamp, this.#stampOf(this.#synced, key))) continue;
      this.#synced.set(key, version);
      this.changes.push(key);
    }
  }

  /** Forgets the keys that are no longer wanted. A crash may bring them back. */
  keep(isWanted: (key: string) => boolean): void {
    const foreign = [...this.#written.keys()].filter((key) => !isWanted(key));
    if (foreign.length === 0) return;
    for (const key of foreign) {
      this.#written.delete(key);
      this.#synced.delete(key);
    }
    this.#compact();
  }

  #stampOf(versions: ReadonlyMap<string, Version>, key: string): Stamp {
    return (versions.get(key) ?? UNWRITTEN).stamp;
  }

  #compact(): void {
    this.#journal.rewrite(this.written(() => true));
  }
}
