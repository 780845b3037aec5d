// Resumes earlier hunts: retries their failures first, and then skips the seeds that passed.

import type { RunSpec } from '../run/types.ts';
import type { CorpusFolder, SeedRange } from './corpus-folder.ts';
import { failureNameOf, type SeedResult } from './seed-job.ts';

/** A hunt that is killed repeats at most this many seeds when it resumes. */
const SEEDS_PER_FILE = 200;

export class Corpus {
  readonly #folder: CorpusFolder | null;
  readonly #failures = new Set<string>();
  readonly #retries: RunSpec[] = [];
  /** Sorted by first seed. */
  readonly #skipped: SeedRange[] = [];
  readonly #unsaved: number[] = [];
  #nextSeed = Number.NEGATIVE_INFINITY;

  /** Without a folder, nothing is resumed or saved. */
  constructor(folder: CorpusFolder | null) {
    this.#folder = folder;
    for (const entry of folder?.read() ?? []) {
      if ('passed' in entry) this.#skipped.push(...entry.passed);
      if ('failure' in entry && this.#addFailures([entry.failure, ...(entry.others ?? [])])) {
        this.#retries.push(entry.spec);
        this.#skipped.push([entry.spec.seed, entry.spec.seed]);
      }
    }
    this.#skipped.sort(([a], [b]) => a - b);
  }

  /** An earlier failure, or else `first` with the next unused seed from its own seed on. */
  next(first: RunSpec): RunSpec {
    const retry = this.#retries.shift();
    if (retry !== undefined) return retry;
    let seed = Math.max(this.#nextSeed, first.seed);
    for (const [from, to] of this.#skipped) if (seed >= from && seed <= to) seed = to + 1;
    this.#nextSeed = seed + 1;
    return { ...first, seed };
  }

  /** Saves the first run of each distinct failure at once, and passed seeds in batches. */
  add(spec: RunSpec, result: Pick<SeedResult, 'verdict' | 'signature' | 'text' | 'outcome'>): void {
    if (result.verdict === 'valid') this.#unsaved.push(spec.seed);
    if (this.#unsaved.length >= SEEDS_PER_FILE) this.flush();
    if (result.verdict !== 'invalid') return;
    const failure = failureNameOf(result);
    const others = result.outcome?.violations.slice(1).map(({ signature }) => signature) ?? [];
    if (this.#addFailures([failure, ...others]))
      this.#folder?.write({ spec, failure, ...(others.length > 0 && { others }) });
  }

  /** Returns whether any is new. Every signature counts, because a known entry may accept the first. */
  #addFailures(signatures: readonly string[]): boolean {
    const { size } = this.#failures;
    for (const signature of signatures) this.#failures.add(signature);
    return this.#failures.size > size;
  }

  flush(): void {
    const passed: [first: number, last: number][] = [];
    for (const seed of this.#unsaved.splice(0).sort((a, b) => a - b)) {
      const previous = passed.at(-1);
      if (previous?.[1] === seed - 1) previous[1] = seed;
      else passed.push([seed, seed]);
    }
    if (passed.length > 0) this.#folder?.write({ passed });
  }
}
