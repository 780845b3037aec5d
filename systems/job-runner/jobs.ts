// What is known of jobs for good: what the journal says, read in its order. So who reads it again
// after a crash comes to the same.

import type { Json, JsonObject } from '../../src/base/json.ts';
import { byKey, EVERYTHING, type Key, type Range, rangesOf, sample } from './keys.ts';
import type { Sort } from './settings.ts';

/** Keys that are looked at to find ranges of about the same size. */
const SAMPLE = 1_000;

export type Splits = readonly (readonly Json[])[];

export type Submitted = { readonly id: string; readonly kind: string; readonly input: Splits };

/** What a reduce task came to: its output, or that its range has to be cut there. */
export type Reduced = { readonly output: readonly Json[] } | { readonly cut: Key };

export type JobRecord =
  | { readonly submitted: Submitted }
  | { readonly job: string; readonly part: number; readonly reduced: Reduced }
  | { readonly job: string; readonly failure: string };

/** A range of keys, and so a part of the output: what one reduce task makes. */
export interface Part {
  /** Never used again in this job. */
  readonly number: number;
  readonly range: Range;
  /** What was committed: one, unless something is wrong. */
  readonly outputs: (readonly Json[])[];
}

export interface Job extends Submitted {
  /** In the order of their ranges. */
  readonly parts: Part[];
  /** Records of a part above which it is cut; null: there is no such limit. */
  readonly partMax: number | null;
  /** Parts that there have been. */
  numbered: number;
  failure: string | null;
}

export class Jobs {
  readonly all = new Map<string, Job>();
  /** Those that have not ended, the oldest first. */
  readonly open = new Map<string, Job>();
  /** Records that were applied. */
  applied = 0;
  readonly #sort: Sort;
  readonly #workers: number;
  /** Planted bug `late-commit`: every attempt of a task adds its output. */
  readonly #takesLate: boolean;

  constructor(sort: Sort, workers: number, takesLate: boolean) {
    this.#sort = sort;
    this.#workers = workers;
    this.#takesLate = takesLate;
  }

  apply(record: JobRecord): void {
    this.applied++;
    if ('submitted' in record) {
      this.#begin(record.submitted);
      return;
    }
    const job = this.all.get(record.job);
    if (job === undefined) return;
    if ('failure' in record) {
      if (this.open.delete(job.id)) job.failure = record.failure;
    } else if (this.takes(record.job, record.part)) reduce(job, record.part, record.reduced);
    if (job.parts.every(({ outputs }) => outputs.length > 0)) this.open.delete(job.id);
  }

  /** Of all attempts of a task the first one counts (Dean and Ghemawat 2004, section 3.3). */
  takes(id: string, number: number): boolean {
    const job = this.all.get(id);
    const part = job?.parts.find((one) => one.number === number);
    if (part === undefined || job?.failure !== null) return false;
    return part.outputs.length === 0 || this.#takesLate;
  }

  #begin(submitted: Submitted): void {
    const { id, input } = submitted;
    if (this.all.has(id)) return;
    const ranges = this.#sort === 'sampling' ? this.#sampled(input) : [EVERYTHING];
    const records = input.reduce((sum, { length }) => sum + length, 0);
    const partMax = this.#sort === 'halves' ? Math.ceil(records / this.#workers) : null;
    const parts = ranges.map((range, number) => ({ number, range, outputs: [] }));
    const job = { ...submitted, parts, partMax, numbered: parts.length, failure: null };
    this.all.set(id, job);
    this.open.set(id, job);
  }

  #sampled(input: Splits): readonly Range[] {
    const each = Math.max(2, Math.ceil(SAMPLE / Math.max(1, input.length)));
    const keys = input.flatMap((split) => sample(split as readonly Key[], each));
    return rangesOf(keys.sort(byKey), this.#workers);
  }
}

/** As clients are told. */
export function resultOf({ parts, failure }: Job, isOpen: boolean): JsonObject {
  if (isOpen) return { state: 'running' };
  if (failure !== null) return { state: 'failed', reason: failure };
  return { state: 'done', output: parts.flatMap(({ outputs }) => outputs.flat(1)) };
}

function reduce(job: Job, number: number, reduced: Reduced): void {
  const at = job.parts.findIndex((part) => part.number === number);
  const { range, outputs } = job.parts[at] as Part;
  if ('output' in reduced) {
    outputs.push(reduced.output);
    return;
  }
  const { cut } = reduced;
  const halves = [
    { ...range, to: cut },
    { ...range, from: cut },
  ].map((half) => ({ number: job.numbered++, range: half, outputs: [] }));
  job.parts.splice(at, 1, ...halves);
}
