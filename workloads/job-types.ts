// The functions of whoever tests a system that does jobs.

import type { Answer, Call } from '../src/system/outcome.ts';

/** Jobs over words or numbers, which are accepted first and done later. */
export interface Jobs {
  /** Accepts a job, once, however often it comes; `fail` where it is refused. */
  submit(
    job: {
      readonly id: string;
      readonly kind: 'word-count' | 'sort';
      /** A word among numbers, or a number among words: the job has to fail. */
      readonly input: readonly (readonly (string | number)[])[];
    },
    call: Call,
  ): Answer<void>;
  /** What came of it: `[word, count]` in any order, or all numbers in theirs. */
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
