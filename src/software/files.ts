// Hashes the files and the installed packages of a user's software, each of them once.

import { realpathSync, type Stats } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { cacheDirectory } from '../base/host/cache-directory.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readBytes } from '../base/input/read-file.ts';
import { ancestorsOf, isFile } from '../base/node-package.ts';
import { mayHoldSecret } from '../base/secrets/slow-hash.ts';
import { shortHash } from '../base/short-hash.ts';
import { formatNumber } from '../base/text.ts';
import { DigestCache, type FoundFile } from './digest-cache.ts';
import type { Entry } from './listing.ts';
import { KNOWN_FILE, REGRESSIONS_DIRECTORY } from './own-output.ts';
import { redirectionTest } from './redirection.ts';
import { type FileWalk, isInaccessible, TooManyFilesError, visitRoot } from './walk.ts';

/** Each limit stands for a few seconds. Packages are cached, so only their metadata is read. */
const ENTRIES_MAX = { files: 50_000, dependencies: 500_000 };
/** Reading a smaller file is about as fast as opening the cache. */
const CACHED_BYTES_MIN = 2 ** 20;
const PACKAGES = /\/(node_modules|site-packages)$/;
/** Captures the directory of all packages. The match is the path of one package. */
const PACKAGE = /^(.*?\/(?:node_modules|site-packages))\/(?:@[^/]+\/|\.pnpm\/)?[^/]+/;

export const NOT_READABLE = 'not readable';

type Kind = keyof typeof ENTRIES_MAX;

export class SoftwareFiles {
  /** The reason why a path was not hashed, by its name. */
  readonly unidentified = new Map<string, string>();
  readonly #project: string;
  readonly #outputs: Set<string>;
  /** CI jobs often keep their caches inside the project. */
  readonly #cache = realPathOf(resolve(cacheDirectory()));
  readonly #mounts: string[] = [];
  readonly #isRedirected = redirectionTest();
  readonly #seen = new Set<string>();
  readonly #roots: Readonly<Record<Kind, Set<string>>> = {
    files: new Set(),
    dependencies: new Set(),
  };

  /** `outputs` are absolute, or relative to `project`. */
  constructor(project: string, outputs: readonly string[]) {
    this.#project = realpathSync(project);
    this.#outputs = new Set(outputs.map((path) => realPathOf(resolve(this.#project, path))));
  }

  /** Includes the redirected output that `read` has found. */
  get outputs(): readonly string[] {
    return [...this.#outputs].map((path) => this.#nameOf(path));
  }

  /** Adds a file or a directory for `read`, and returns its name. */
  add(path: string, kind: Kind = 'files'): string {
    const real = realPathOf(path);
    this.#roots[kind].add(real);
    // Node.js also searches the directories above a program, as in a monorepo.
    for (const directory of isFile(real) ? [] : ancestorsOf(real))
      this.#roots.dependencies.add(join(directory, 'node_modules'));
    return this.#nameOf(real);
  }

  /** A container can read these paths even if the user cannot. */
  markMounted(paths: readonly string[]): void {
    this.#mounts.push(...paths.map(realPathOf));
  }

  read(): Readonly<Record<Kind, readonly Entry[]>> {
    // In this order, because the first walk finds roots for the second.
    return { files: this.#read('files'), dependencies: this.#read('dependencies') };
  }

  #read(kind: Kind): readonly Entry[] {
    const entries: Entry[] = [];
    const cached = new Map<string, FoundFile[]>();
    const walk: FileWalk = {
      seen: this.#seen,
      entriesMax: ENTRIES_MAX[kind],
      hasNoReports: kind === 'dependencies',
      isExcluded: (path, stats) => {
        if (kind === 'dependencies' || !PACKAGES.test(path)) return this.#isOutput(path, stats);
        this.#roots.dependencies.add(path);
        return true;
      },
      onFile: (path, stats) => {
        const [unit = path, packages] = (kind === 'dependencies' && PACKAGE.exec(path)) || [];
        if (packages === undefined && stats.size < CACHED_BYTES_MIN) entries.push(this.#hash(path));
        else if (cached.has(unit)) cached.get(unit)?.push({ path, stats });
        else cached.set(unit, [{ path, stats }]);
      },
      onLink: (path, target) => {
        entries.push({ name: this.#nameOf(path), digest: this.#nameOf(target) });
      },
      onUnreadable: (path) => this.#noteUnreadable(path),
    };
    try {
      for (const root of this.#roots[kind]) visitRoot(walk, root);
    } catch (error) {
      if (!(error instanceof TooManyFilesError)) throw error;
      this.unidentified.set(wholeListing(kind), `more than ${formatNumber(walk.entriesMax)} files`);
      return [];
    }
    return [...entries, ...this.#hashCached(cached)];
  }

  #hash(path: string): Entry {
    const content = readBytes(path, LIMITS.program);
    const isSensitive = mayHoldSecret(path, content);
    return { name: this.#nameOf(path), digest: shortHash(content), isSensitive };
  }

  /** Each unit is a package or a large file. */
  #hashCached(units: ReadonlyMap<string, readonly FoundFile[]>): readonly Entry[] {
    const caches = new Map<string, DigestCache>();
    const entries = [...units].flatMap(([path, files]) => {
      const directory = PACKAGE.exec(path)?.[1] ?? dirname(path);
      const cache = caches.get(directory) ?? new DigestCache(directory);
      caches.set(directory, cache);
      try {
        return { name: this.#nameOf(path), digest: cache.digestOf(files) };
      } catch {
        this.#noteUnreadable(path);
        return [];
      }
    });
    for (const cache of caches.values()) cache.save();
    return entries;
  }

  /** The user's programs cannot read an inaccessible path, such as an old database directory. */
  #noteUnreadable(path: string): void {
    if (isWithin(path, this.#mounts) || !isInaccessible(path))
      this.unidentified.set(this.#nameOf(path), NOT_READABLE);
  }

  #isOutput(path: string, stats: Stats): boolean {
    if (stats.isFile() && this.#isRedirected(path, stats)) this.#outputs.add(path);
    const isForGate = [KNOWN_FILE, REGRESSIONS_DIRECTORY].includes(basename(path));
    return this.#outputs.has(path) || path === this.#cache || isForGate;
  }

  /** The same in another checkout: relative, except for a path such as `/usr/bin/etcd`. */
  #nameOf(path: string): string {
    const isNear = path.split(sep, 2)[1] === this.#project.split(sep, 2)[1];
    return isNear ? relative(this.#project, path) || '.' : path;
  }
}

/** The name under which a listing that is too long is unidentified. */
export function wholeListing(kind: Kind): string {
  return `the project's ${kind}`;
}

export function isWithin(path: string, roots: readonly string[]): boolean {
  return roots.some((root) => path === root || path.startsWith(`${root}/`));
}

/** Also for a path that does not exist yet, or is inaccessible. */
function realPathOf(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return join(realPathOf(dirname(path)), basename(path));
  }
}
