// What the functions of a client say of an operation: that it happened, that it certainly did not,
// or that nobody knows. A bare value says that it happened.

import { messageOf } from '../base/errors.ts';
import type { OpError } from '../history/types.ts';

/** What every operation is given, after its key and its value. */
export interface Call {
  /** Aborted when the time for the operation is up. */
  readonly signal: AbortSignal;
  /** How long that is from the call on; what comes later is too late. */
  readonly timeoutMs: number;
  /** Which client this is; no two of a run have the same number. */
  readonly process: number;
}

/** Tells outcomes from values that look like them; the same in every copy of this module. */
const OUTCOME: unique symbol = Symbol.for('ordeal.outcome') as never;

/** What came of an operation; made by `ok`, `fail` and `info`. */
export type Outcome<T = void> = { readonly [OUTCOME]: true } & (
  | { readonly type: 'ok'; readonly value: T }
  | { readonly type: 'fail' | 'info'; readonly error: OpError }
);

/** What a client's function returns, or promises. */
export type Answer<T> = T | Outcome<T> | Promise<T | Outcome<T>>;

/** It happened, and this is the result. */
export function ok(): Outcome<void>;
export function ok<T>(value: T): Outcome<T>;
export function ok(value?: unknown): Outcome<unknown> {
  return { [OUTCOME]: true, type: 'ok', value };
}

/**
 * It certainly did not happen, and never will. `code` is short and stays the same (`precondition`),
 * `text` is for people.
 */
export function fail(code: string, text = code): Outcome<never> {
  return { [OUTCOME]: true, type: 'fail', error: { code, text } };
}

/** Nobody knows whether it happened; it still may. */
export function info(code: string, text = code): Outcome<never> {
  return { [OUTCOME]: true, type: 'info', error: { code, text } };
}

/** Whether a value was made by `ok`, `fail` or `info`. */
export function isOutcome(value: unknown): value is Outcome<unknown> {
  return typeof value === 'object' && value !== null && OUTCOME in value;
}

/** Which errors of an action show that it did nothing. */
export interface AttemptOptions {
  readonly definite?: (error: unknown) => boolean;
}

/**
 * Does something that may fail. An error with which it certainly did nothing becomes a `fail`:
 * those that `definite` knows, and those of a connection that never came to be. Any other is
 * thrown on, and counts as `info`. A library that tries again by itself after such an error must be
 * told not to: then only its last try did nothing.
 */
export async function attempt<T>(
  action: () => T | Outcome<T> | Promise<T | Outcome<T>>,
  { definite }: AttemptOptions = {},
): Promise<T | Outcome<T>> {
  try {
    return await action();
  } catch (error) {
    if (!isUnconnected(error) && definite?.(error) !== true) throw error;
    return fail(codeOf(error) ?? 'refused', messageOf(error));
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
