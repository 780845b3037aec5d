// The files of a corpus: one for each distinct failure, and one for each batch of passed seeds.
// Hunts on several machines can share a folder, because each writes its own files atomically.

import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InputError, messageOf } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { randomSeed } from '../base/random.ts';
import { shortHash } from '../base/short-hash.ts';
import { findSystem, type Registry } from '../registry/registry.ts';
import type { RunSpec } from '../run/types.ts';
import type { SeedJob } from './seed-job.ts';
import { softwareHash } from './software-hash.ts';

/** Inclusive. */
export type SeedRange = readonly [first: number, last: number];

export type CorpusEntry =
  | { readonly spec: RunSpec; readonly failure: string }
  | { readonly passed: readonly SeedRange[]; readonly software?: string }
  // Earlier releases also saved runs that reached new coverage. These are ignored.
  | { readonly spec: RunSpec };

/** What became of the files in a folder. */
export interface FolderCounts {
  /** Read, from earlier searches or from others at the same time. */
  readonly read: number;
  readonly written: number;
  /** Skipped: from another version of Ordeal, system, program or settings. */
  readonly foreign: number;
  /** Left out: not what was written. */
  readonly damaged: number;
  /** The disk refused them. */
  readonly refused: number;
}

const ENDING = '.json';

export class CorpusFolder {
  readonly path: string;
  /** Whether the hunt has skipped a seed because it passed earlier. */
  hasSkipped = false;
  readonly #subject: string;
  readonly #software: string | undefined;
  readonly #seen = new Set<string>();
  readonly #counts = { read: 0, written: 0, foreign: 0, damaged: 0, refused: 0 };

  /**
   * Creates the folder if necessary, or throws an `InputError`. Hunts with one `subject` share their
   * failures. They share passed seeds only if their `software` is the same too.
   */
  constructor(path: string, subject: string, software?: string) {
    try {
      mkdirSync(path, { recursive: true });
    } catch (cause) {
      const message = `cannot create the corpus directory ${path}: ${messageOf(cause)}`;
      throw new InputError({ message, cause });
    }
    this.path = path;
    this.#subject = subject;
    this.#software = software;
  }

  get counts(): FolderCounts {
    return this.#counts;
  }

  /** The changes that `softwareHash` cannot detect; null if the hunt did not rely on that hash. */
  get note(): string | null {
    if (!this.hasSkipped || this.#software === undefined) return null;
    return "skipped seeds that passed earlier: use a new --corpus directory if you have since edited node_modules, upgraded this machine's Redis or PostgreSQL, or changed a variable that only the client reads";
  }

  /** What was not read before. */
  read(): readonly CorpusEntry[] {
    const added = namesIn(this.path).filter((name) => !this.#seen.has(name));
    return added.sort().flatMap((name) => {
      this.#seen.add(name);
      return this.#readFile(name) ?? [];
    });
  }

  write(entry: CorpusEntry): void {
    const software = 'passed' in entry ? this.#software : undefined;
    const text = JSON.stringify({ subject: this.#subject, ...entry, software });
    const name = `${shortHash(text)}${ENDING}`;
    const path = join(this.path, name);
    this.#seen.add(name);
    try {
      // Whoever reads at this moment sees all of it or nothing. Processes on several machines may
      // have the same number.
      const draft = `${path}.${randomSeed()}`;
      writeFileSync(draft, text);
      renameSync(draft, path);
      this.#counts.written++;
    } catch {
      // A search goes on without: what it finds is worth more than its corpus.
      this.#counts.refused++;
    }
  }

  #readFile(name: string): CorpusEntry | null {
    const text = textOf(join(this.path, name));
    // The name says what was written.
    if (text === null || `${shortHash(text)}${ENDING}` !== name) {
      this.#counts.damaged++;
      return null;
    }
    const { subject, ...entry } = JSON.parse(text) as CorpusEntry & { readonly subject: string };
    if (subject !== this.#subject || ('passed' in entry && entry.software !== this.#software)) {
      this.#counts.foreign++;
      return null;
    }
    this.#counts.read++;
    return entry;
  }
}

/** Each system has its own folder below `path`. Throws as the constructor does. */
export function openCorpus(
  path: string,
  first: SeedJob,
  version: string,
  registry: Registry,
): CorpusFolder {
  const { spec } = first;
  const subject = subjectOf(first, version, findSystem(spec.system, registry)?.source?.sha256);
  return new CorpusFolder(join(path, spec.system), subject, softwareHash(spec, registry, path));
}

/**
 * What must be alike for one search to go on from runs of another: the version, for a spec means
 * another run in each; the system; and what was asked for.
 */
export function subjectOf(
  { spec, roughness, open = [] }: SeedJob,
  version: string,
  source: string | undefined,
): string {
  const { seed: _, ...asked } = spec;
  return shortHash(JSON.stringify({ version, source, asked, roughness, open }));
}

/** None where the folder cannot be read: it may have been removed, or its machine is away. */
function namesIn(path: string): readonly string[] {
  try {
    return readdirSync(path).filter((name) => name.endsWith(ENDING));
  } catch {
    return [];
  }
}

/** Null for a file that is unreadable or too large, which the hunt reports as damaged. */
function textOf(path: string): string | null {
  try {
    return readText(path, LIMITS.stored);
  } catch {
    return null;
  }
}
