// Hashes the files that a sweep tests, without those to which it writes.

import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, fstatSync, realpathSync, type Stats } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { hostMonotonicMs, hostWallMs } from '../../base/clock.ts';
import { formatNumber } from '../../base/text.ts';
import { SWEEP_FILE } from '../../run/stored-run.ts';
import { addFiles, ENTRIES_MAX } from '../../search/file-hash.ts';

/** Large enough for most binaries, whose modification time changes with each checkout. */
const CONTENT_BYTES_MAX = 2 ** 26;
/** `tee` creates its file within this time of the start of Node.js. */
const LAUNCH_MS = 10_000;

/** Accepting a finding in this file does not change the software. */
export const KNOWN_FILE = 'ordeal.known.yaml';

export class TooManyFilesError extends Error {}

export class SoftwareFiles {
  readonly #project: string;
  readonly #outputs: Set<string>;
  readonly #streams = [1, 2].map((descriptor) => fstatSync(descriptor));
  readonly #launchedMs = hostWallMs() - hostMonotonicMs();
  readonly #hashes = new Map<string, string | null>();

  /** `outputs` are absolute, or relative to `project`. */
  constructor(project: string, outputs: readonly string[]) {
    this.#project = realpathSync(project);
    const paths = outputs.map((path) => resolve(this.#project, path));
    this.#outputs = new Set(paths.map((path) => (existsSync(path) ? realpathSync(path) : path)));
  }

  /** With the redirected output that was found, relative to the project. */
  get outputs(): readonly string[] {
    return [...this.#outputs].map((path) => relative(this.#project, path) || '.');
  }

  hashOf(path: string): string {
    if (!this.#hashes.has(path)) this.#hashes.set(path, this.#walk(path));
    const hash = this.#hashes.get(path);
    if (hash) return hash;
    throw new TooManyFilesError(`more than ${formatNumber(ENTRIES_MAX)} files`);
  }

  #walk(path: string): string | null {
    const hash = createHash('sha256');
    const seen = new Set<string>();
    const isExcluded = (real: string, stats: Stats): boolean => {
      if (basename(real) === KNOWN_FILE) return true;
      if (stats.isFile() && this.#isRedirected(real, stats)) this.#outputs.add(real);
      return this.#outputs.has(real) || isStoredSweep(real) || !isReadable(real);
    };
    addFiles({ hash, seen, isExcluded, contentBytesMax: CONTENT_BYTES_MAX }, path);
    return seen.size <= ENTRIES_MAX ? hash.digest('hex') : null;
  }

  /** Recognises `> FILE`, and `| tee FILE` while the result is still to be printed. */
  #isRedirected(path: string, { dev, ino, size, mtimeMs }: Stats): boolean {
    if (this.#streams.some((stream) => stream.dev === dev && stream.ino === ino)) return true;
    const isNew = Math.abs(this.#launchedMs - mtimeMs) < LAUNCH_MS;
    return isNew && size === 0 && /\.(json|out|txt)$/.test(path);
  }
}

/** Such as another cell of a campaign. A user's directory may also have a `sweep.json`. */
function isStoredSweep(path: string): boolean {
  return /\dT\d{6}/.test(basename(path)) && existsSync(join(path, SWEEP_FILE));
}

/** A database's bind-mounted directory often belongs to the user of its container. */
function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}
