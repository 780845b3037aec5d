// Hashes the content of packages and large files, and remembers the digests between commands.

import { createHash } from 'node:crypto';
import { mkdirSync, type Stats } from 'node:fs';
import { dirname, join } from 'node:path';
import { hostWallMs } from '../base/clock.ts';
import { cacheDirectory } from '../base/host/cache-directory.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readBytes, readText } from '../base/input/read-file.ts';
import { shortHash } from '../base/short-hash.ts';
import { writeWholeFile } from '../run/stored/stored-run.ts';
import type { Digests } from './types.ts';

/** Less is read again in about 0.1 s, which is not worth a file in the cache. */
const SAVED_BYTES_MIN = 2 ** 23;
/** The coarsest timestamps of a file system. A younger file could change again unnoticed. */
const SETTLED_MS = 2_000;

export interface FoundFile {
  readonly path: string;
  readonly stats: Stats;
}

/** The cache for one directory. It is keyed by change times, which no program can set. */
export class DigestCache {
  readonly #directory: string;
  readonly #file: string;
  readonly #stored: Digests;
  readonly #used: Record<string, string> = {};
  readonly #settledMs = hostWallMs() - SETTLED_MS;
  #bytesRead = 0;

  constructor(directory: string) {
    this.#directory = directory;
    this.#file = join(cacheDirectory(), 'digests', `${shortHash(directory)}.json`);
    this.#stored = readDigests(this.#file);
  }

  /** Covers the content of the files and their paths below the directory. */
  digestOf(files: readonly FoundFile[]): string {
    const stamp = shortHash(files.map(stampOf).join('\0'));
    const digest = this.#stored[stamp] ?? this.#read(files);
    if (files.every(({ stats }) => stats.ctimeMs < this.#settledMs)) this.#used[stamp] = digest;
    return digest;
  }

  save(): void {
    if (this.#bytesRead < SAVED_BYTES_MIN) return;
    try {
      mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 });
      writeWholeFile(this.#file, JSON.stringify(this.#used));
    } catch {
      // The next command reads the files again.
    }
  }

  #read(files: readonly FoundFile[]): string {
    const hash = createHash('sha256');
    for (const file of files) {
      const { path, stats } = file;
      hash.update(`${path.slice(this.#directory.length)}\0${stats.size}\0`);
      // A file that is too large to read counts as changed whenever it may have been written.
      hash.update(
        stats.size > LIMITS.program.max ? stampOf(file) : readBytes(path, LIMITS.program),
      );
      this.#bytesRead += stats.size;
    }
    return hash.digest('hex').slice(0, 16);
  }
}

function stampOf({ path, stats: { ino, size, mtimeMs, ctimeMs } }: FoundFile): string {
  return `${path}\0${ino} ${size} ${mtimeMs} ${ctimeMs}`;
}

/** A missing or damaged cache is empty. */
function readDigests(file: string): Digests {
  try {
    return (JSON.parse(readText(file, LIMITS.settings)) as Digests | null) ?? {};
  } catch {
    return {};
  }
}
