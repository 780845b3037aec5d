// What the functions of a client say of an operation: that it happened, that it certainly did not,
// or that nobody knows. A bare value says that it happened.

import { messageOf } from '../base/errors.ts';
import type { OpError, OpNotes } from '../history/types.ts';

/** The context passed to every operation, after its key and value. */
export interface Call {
  /** Aborted when the operation times out. */
  readonly signal: AbortSignal;
  /** The operation's time limit, counted from the call. */
  readonly timeoutMs: number;
  /** The client's process number, unique within a run. */
  readonly process: number;
  /**
   * Set for the reads that compare a system's `copies`, and for the last reads of a client that has
   * routed its final reads to another node. If possible, read the copy on `home`, even if it lags.
   */
  readonly onHome?: true;
  /** Set from the final reads on. A client can then afford a costlier read, such as of every object. */
  readonly isFinal?: true;
}

/** Tells outcomes from values that look like them; the same in every copy of this module. */
const OUTCOME: unique symbol = Symbol.for('ordeal.outcome') as never;

/** The outcome of an operation. Created by `ok`, `fail` and `info`. */
export type Outcome<T = void> = { readonly [OUTCOME]: true; readonly notes?: OpNotes } & (
  | { readonly type: 'ok'; readonly value: T }
  | { readonly type: 'fail' | 'info'; readonly error: OpError }
);

/** The return type of a client function: a value, an outcome, or a promise of either. */
export type Answer<T> = T | Outcome<T> | Promise<T | Outcome<T>>;

/** Reports that the operation took effect, with an optional result. */
export function ok(): Outcome<void>;
export function ok<T>(value: T): Outcome<T>;
export function ok(value?: unknown): Outcome<unknown> {
  return { [OUTCOME]: true, type: 'ok', value };
}

/**
 * Reports that the operation definitely did not take effect, and never will. `code` is a short,
 * stable identifier such as `precondition`; `text` is a human-readable message.
 */
export function fail(code: string, text = code): Outcome<never> {
  return { [OUTCOME]: true, type: 'fail', error: { code, text } };
}

/** Reports an indeterminate result: the operation may have taken effect, or may do so later. */
export function info(code: string, text = code): Outcome<never> {
  return { [OUTCOME]: true, type: 'info', error: { code, text } };
}

/** Whether a value was made by `ok`, `fail` or `info`. */
export function isOutcome(value: unknown): value is Outcome<unknown> {
  return typeof value === 'object' && value !== null && OUTCOME in value;
}

/** Tells `attempt` which errors prove that an action had no effect. */
export interface AttemptOptions {
  readonly definite?: (error: unknown) => boolean;
}

/**
 * Runs an action and converts definite errors to `fail`: those that `definite` matches, and
 * failures to connect. Any other error is rethrown and counts as `info`.
 *
 * Disable automatic retries in your client library. After a retry, a definite error proves only
 * that the last attempt had no effect.
 */
export async function attempt<T>(
  action: () => T | Outcome<T> | Promise<T | Outcome<T>>,
  { definite }: AttemptOptions = {},
): Promise<T | Outcome<T>> {
  try {
    return await action();
  } catch (error) {
    if (!isUnconnected(error) && definite?.(error) !== true) throw error;
    // `fetch` says only "fetch failed", which would look like a refusal by the system.
    const { cause } = (error ?? {}) as Error;
    const reason = codeOf(error) === null && isUnconnected(cause) ? cause : error;
    return fail(codeOf(reason) ?? 'refused', messageOf(reason));
  }
}

/**
 * Whether there was no connection over which anything could have been sent. `fetch` hides the
 * reason in a cause, and one who tries several addresses has a reason for each.
 */
function isUnconnected(error: unknown): boolean {
  if (error instanceof AggregateError)
    return error.errors.length > 0 && error.errors.every(isUnconnected);
  if (!(error instanceof Error)) return false;
  const { syscall } = error as NodeJS.ErrnoException;
  if (codeOf(error) === 'ECONNREFUSED' || syscall === 'connect' || syscall === 'getaddrinfo') {
    return true;
  }
  return isUnconnected(error.cause);
}

function codeOf(error: unknown): string | null {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === 'string' ? code : null;
}
