// The functions of whoever tests a system that does jobs.

import type { Answer, Call } from '../src/system/outcome.ts';

/** Asynchronous jobs that count words or sort numbers. */
export interface Jobs {
  /** Accepts a job. Submitting it again has no effect. Returns `fail` if it is rejected. */
  submit(
    job: {
      readonly id: string;
      readonly kind: 'word-count' | 'sort';
      /** The job must fail if its input mixes words and numbers. */
      readonly input: readonly (readonly (string | number)[])[];
    },
    call: Call,
  ): Answer<void>;
  /** Returns the job's state and output: `[word, count]` pairs in any order, or sorted numbers. */
  result(
    job: { readonly id: string },
    call: Call,
  ): Answer<
    | { readonly id: string; readonly state: 'absent' | 'running' }
    | { readonly id: string; readonly state: 'failed'; readonly reason: string }
    | {
        readonly id: string;
        readonly state: 'done';
        readonly output: readonly (number | readonly [word: string, count: number])[];
      }
  >;
}
