// What a client does next. A generator is a pure value: asking it for an operation gives the
// operation and the generator that is left. Counterpart: jepsen.generator (0.3), whose protocol
// this is: `op` and `update`.

import type { Json } from '../base/json.ts';
import type { Op } from '../history/types.ts';

/** The state of the run that a generator can read. */
export interface GeneratorContext {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  /** The idle threads, in ascending order. A thread is a slot that runs one process at a time. */
  readonly free: readonly number[];
  /** The current process of each thread. The array's length is the number of threads. */
  readonly processes: readonly number[];
  /** The threads that this generator may use, in ascending order. Default: all. */
  readonly threads?: readonly number[];
  /** The idle threads of a run's standby clients, in ascending order. `free` and `threads` omit them. */
  readonly standby?: readonly number[];
}

/** An operation to be performed. */
export interface GeneratedOp {
  /** When to invoke it: nanoseconds, not earlier than the context's `time`. */
  readonly time: number;
  readonly process: number;
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
}

/** The result of `Generator.next`. */
export type Step =
  /** Perform `op`, then continue with `rest`. */
  | { readonly kind: 'op'; readonly op: GeneratedOp; readonly rest: Generator }
  /** No operation until the next event, or until the time `wake` (nanoseconds) if it is set. */
  | { readonly kind: 'pending'; readonly rest: Generator; readonly wake?: number }
  /** The generator is exhausted. */
  | { readonly kind: 'done' };

/** An immutable source of client operations. The same context always gives the same step. */
export interface Generator {
  /** The next operation. Never changes this generator. */
  next(context: GeneratorContext): Step;
  /** Returns the generator's state after one of its operations was invoked or completed. */
  update(context: GeneratorContext, event: Op): Generator;
}
