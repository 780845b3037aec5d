// Identifies a Node.js program, so that a replay can report that it has changed.
//
// The hash covers the text of the modules that the main module reaches through literal `import` and
// `require` specifiers, and the name and version of each package that they use, directly or not. It
// covers no path, so it survives moving the project, and no other file, such as a stored run.

import { createHash } from 'node:crypto';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { LIMITS, RefusedInputError } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import type { JsonObject } from '../../../base/json.ts';
import { isFile } from '../../../base/node-package.ts';
import { originalOf } from './moved-files.ts';
import { flagValues, parseNodeOptions } from './node-flags.ts';
import type { NodeCommand } from './types.ts';

const SPECIFIER = /\b(?:from|import|(?:import|require)\s*\()\s*['"`]([^'"`\n]+)['"`]/g;
const PACKAGE_NAME = /^(?:@[\w.-]+\/)?\w[\w.-]*/;

interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly exports?: unknown;
  readonly dependencies?: object;
  readonly optionalDependencies?: object;
  readonly peerDependencies?: object;
}

interface Scan {
  readonly sha256: string;
  readonly modules: readonly string[];
  /** The size and change time of each file that was read. */
  readonly stamps: ReadonlyMap<string, string>;
}

/** Every node of every run asks, so a scan is repeated only if one of its files has changed. */
const scans = new Map<string, Scan>();

type Program = Pick<NodeCommand, 'file'> & Partial<NodeCommand>;

export function identifyProgram(program: Program): JsonObject {
  return { program: basename(program.file), sha256: scanOf(program).sha256 };
}

/** The file and the modules that it imports, directly or not, without installed packages. */
export function programModules(file: string): readonly string[] {
  return scanOf({ file }).modules;
}

function scanOf({ file, env, cwd = '/', moved }: Program): Scan {
  const flags = parseNodeOptions(env?.['NODE_OPTIONS']);
  const preloads = [...flagValues(flags, '--require'), ...flagValues(flags, '--import')];
  const key = JSON.stringify([file, preloads, cwd, moved]);
  let scan = scans.get(key);
  if (scan === undefined || [...scan.stamps].some(([path, stamp]) => stampOf(path) !== stamp)) {
    scan = new ProgramScanner(moved).scan(file, preloads, cwd);
    scans.set(key, scan);
  }
  return scan;
}

class ProgramScanner {
  readonly #stamps = new Map<string, string>();
  readonly #modules = new Set<string>();
  readonly #packageFolders = new Set<string>();
  readonly #versions = new Set<string>();
  readonly #moved: NodeCommand['moved'];

  constructor(moved: NodeCommand['moved']) {
    this.#moved = moved;
  }

  scan(main: string, preloads: readonly string[], cwd: string): Scan {
    const hash = createHash('sha256');
    this.#stamps.set(main, stampOf(main));
    this.#addModule(main, main);
    for (const preload of preloads) this.#follow(preload, join(cwd, 'package.json'));
    // The set grows during the loop, in an order that depends only on the modules' text.
    for (const path of this.#modules) {
      const text = this.#read(originalOf(path, this.#moved));
      hash.update(`${text.length}\n${text}`);
      for (const [, specifier = ''] of text.matchAll(SPECIFIER)) this.#follow(specifier, path);
    }
    hash.update([...this.#versions].sort().join('\n'));
    return { sha256: hash.digest('hex'), modules: [...this.#modules], stamps: this.#stamps };
  }

  #follow(specifier: string, from: string): void {
    if (isBuiltin(specifier)) return;
    const [name] = PACKAGE_NAME.exec(specifier) ?? [];
    const folder = name === undefined ? null : packageFolder(name, dirname(from));
    if (folder !== null) this.#addPackage(folder);
    if (folder === null || !isInstalled(folder)) this.#addModule(specifier, from);
  }

  #addModule(specifier: string, from: string): void {
    const path =
      this.#movedModule(specifier, from) ??
      resolved(specifier, from) ??
      typeScriptModule(specifier, from);
    if (path !== null) this.#modules.add(path);
  }

  /** Node's resolver cannot find a module that is at its path only in the container. */
  #movedModule(specifier: string, from: string): string | undefined {
    if (this.#moved === undefined || !/^[./]/.test(specifier)) return undefined;
    const base = resolve(dirname(from), specifier);
    const found = ['', '.js', '.json', '.ts', '/index.js', '/index.ts']
      .map((end) => base + end)
      .concat(base.replace(/js$/, 'ts'))
      .find((path) => isFile(originalOf(path, this.#moved)));
    return found !== undefined && originalOf(found, this.#moved) !== found ? found : undefined;
  }

  #addPackage(folder: string): void {
    if (this.#packageFolders.has(folder)) return;
    this.#packageFolders.add(folder);
    const path = join(folder, 'package.json');
    const manifest = parseManifest(this.#read(path));
    this.#versions.add(`${manifest.name}@${manifest.version}`);
    // A linked workspace package changes without a new version, so its text counts.
    if (!isInstalled(folder)) {
      for (const target of targetsOf(manifest.exports)) this.#addModule(target, path);
      return;
    }
    const { dependencies, optionalDependencies, peerDependencies } = manifest;
    for (const name of Object.keys({
      ...dependencies,
      ...optionalDependencies,
      ...peerDependencies,
    })) {
      const dependency = packageFolder(name, folder);
      if (dependency !== null) this.#addPackage(dependency);
    }
  }

  /** An unreadable file counts as empty: the program reports it, if it really loads the file. */
  #read(path: string): string {
    this.#stamps.set(path, stampOf(path));
    try {
      return readText(path, LIMITS.program);
    } catch (error) {
      if (error instanceof RefusedInputError) throw error;
      return '';
    }
  }
}

/** Null if there is no such file: the specifier may be in a comment, or an optional import. */
function resolved(specifier: string, from: string): string | null {
  try {
    const path = createRequire(from).resolve(specifier);
    return isBuiltin(path) ? null : path;
  } catch {
    return null;
  }
}

/** TypeScript imports `a.ts` as `./a` or `./a.js`. */
function typeScriptModule(specifier: string, from: string): string | null {
  if (!specifier.startsWith('.')) return null;
  const base = join(dirname(from), specifier.replace(/\.[cm]?jsx?$/, ''));
  return (
    ['.ts', '.tsx', '.mts', '.cts', '/index.ts'].map((end) => base + end).find(existsSync) ?? null
  );
}

function packageFolder(name: string, from: string): string | null {
  const folder = join(from, 'node_modules', name);
  if (existsSync(join(folder, 'package.json'))) return realpathSync.native(folder);
  return dirname(from) === from ? null : packageFolder(name, dirname(from));
}

function isInstalled(folder: string): boolean {
  return folder.includes(`${sep}node_modules${sep}`);
}

function parseManifest(text: string): Manifest {
  try {
    return (JSON.parse(text) as Manifest | null) ?? {};
  } catch {
    return {};
  }
}

/** The files in an `exports` field, under all conditions. */
function targetsOf(exports: unknown): readonly string[] {
  return typeof exports === 'string' ? [exports] : Object.values(exports ?? {}).flatMap(targetsOf);
}

function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${stats?.size} ${stats?.ctimeMs}`;
}
