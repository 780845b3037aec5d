// The messages between `ordeal check` and its child processes.

import { CapabilityError, HarnessError, InputError, UsageError } from '../../../base/errors.ts';
import { expectedError } from '../../../base/host/system-error.ts';
import type { Output } from '../../output.ts';
import type { CheckRequest } from './task.ts';

export interface TaskMessage {
  /** Only in the first message. */
  readonly request?: CheckRequest;
  readonly task: string;
  /** With `--budget`: when checkers must stop, in Unix time, which both processes share. */
  readonly deadlineMs?: number;
}

export type ChildMessage =
  | { readonly kind: 'print'; readonly how: Exclude<keyof Output, 'live'>; readonly what: unknown }
  | { readonly kind: 'read'; readonly bytes: number }
  | { readonly kind: 'judging'; readonly operations: number; readonly effort: number }
  | { readonly kind: 'result'; readonly result: unknown }
  | { readonly kind: 'checkpoint'; readonly result: unknown }
  | { readonly kind: 'checked' }
  | ErrorMessage;

/** Serialization drops the class of an error, which determines the exit code, and its hint. */
interface ErrorMessage {
  readonly kind: 'error';
  readonly error: Error;
  readonly code: string | undefined;
  readonly hint: string | undefined;
}

export function encodeError(thrown: unknown): ErrorMessage {
  const expected = expectedError(thrown);
  const error = expected ?? (thrown instanceof Error ? thrown : new Error(String(thrown)));
  return { kind: 'error', error, code: expected?.code, hint: expected?.hint };
}

export function decodeError({ error, code, hint }: ErrorMessage): Error {
  if (code === undefined) return error;
  const { message, cause } = error;
  const parts = { message, cause, ...(hint === undefined ? {} : { hint }) };
  const candidates = [CapabilityError, InputError, UsageError].map((Class) => new Class(parts));
  return candidates.find((candidate) => candidate.code === code) ?? new HarnessError(parts);
}
