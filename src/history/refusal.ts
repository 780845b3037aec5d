// When a failed operation says something about the object: it was refused, because its precondition
// was false when the system looked (a compare-and-set that met another value, a lock that was
// taken). One rule for histories in memory and for every format: a `fail` without an error, or with
// one that says so, is a refusal; one with another code (`unreachable`, `timeout`, `not-sent`)
// never met the object. Only strict models ask.

import type { OpError, OpType } from './types.ts';

/** The error code for an operation whose precondition was false when the system evaluated it. */
export const PRECONDITION_FAILED = 'precondition-failed';

/** What clients of Jepsen's and Maelstrom's tests say of a precondition that did not hold. */
const REFUSALS: ReadonlySet<string> = new Set([
  PRECONDITION_FAILED,
  'precondition',
  'did-not-succeed',
  'cas-failed',
  'mismatch',
  'not-lock-owner',
  'not-held',
  'not-holder',
  'already-held',
  'lock-held',
]);

/** Functions that a plain `false` as their result refuses, where a format has results only. */
export const REFUSED_BY_FALSE: ReadonlySet<string> = new Set([
  'cas',
  'acquire',
  'release',
  'extend',
]);

/** True for a return that is a refusal. */
export function isRefusal(type: OpType, error: OpError | undefined): boolean {
  if (type !== 'fail') return false;
  if (error === undefined) return true;
  return REFUSALS.has(plainWords(error.code)) || plainWords(error.text) === PRECONDITION_FAILED;
}

/** `Precondition failed`, `precondition_failed` and `preconditionFailed` say the same. */
export function plainWords(words: string): string {
  return words
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .replace(/[\s_]+/g, '-');
}
