// Separates the errors that a healthy system returns in normal operation from those that point to
// a broken client, connection or node.

import { isRefusal, plainWords } from './refusal.ts';
import type { Op } from './types.ts';

/** The code of an action that was refused after its first step and before its last. */
export const REFUSED_MIDWAY = 'refused-midway';

/** Regular answers to any operation. Maelstrom's nodes use the last one for "not the leader". */
const EXPECTED_CODES: ReadonlySet<string> = new Set([
  'abort',
  'aborted',
  'conflict',
  'txn-conflict',
  'not-found',
  'http-404',
  'key-does-not-exist',
  'key-already-exists',
  'temporarily-unavailable',
]);

/** How a node says that another node takes this request; matched against `plainWords`. */
const OTHER_SHARD = /\bmoved-\d+-\S*:\d|^moved |\b(wrong|other|another|not-my)-shard\b/;
const OTHER_ROLE = /\bnot-?(the-|a-)?(writable-)?(leader|primary|master)\b|\bread-?only\b/;
const NOT_LEADER = new RegExp(`${OTHER_ROLE.source}|${OTHER_SHARD.source}`);

/** The request did not reach a working node, or the node did not understand it. */
const BROKEN_CODES =
  /^(e(conn|host|net|notfound|pipe|timedout|ai-).*|http-(40[01357]|5\d\d)|timeout|unreachable|unavailable|closed|no-client|no-reply|not-sent|client-.*|node-not-found|not-supported|malformed-request)$/;

/**
 * Whether a `fail` or `info` is a regular answer. `canBeRefused`: the workload expects refusals of
 * this operation (a held lock, an aborted transaction), whose codes each client chooses itself.
 */
export function isExpectedError({ type, error }: Op, canBeRefused: boolean): boolean {
  if (error?.code === REFUSED_MIDWAY) return true;
  if (error === undefined || isRefusal(type, error)) return type === 'fail';
  const code = plainWords(error.code);
  if (NOT_LEADER.test(`${code} ${plainWords(error.text)}`)) return true;
  if (type !== 'fail') return false;
  return EXPECTED_CODES.has(code) || (canBeRefused && !BROKEN_CODES.test(code));
}

/** The text of an operation's error, after the request that got it, if the client recorded that. */
export function errorWithRequest({ error, notes }: Op): string {
  const text = error?.text.trim() ?? '';
  return notes?.request === undefined ? text : `${notes.request} returned ${text}`;
}

/** The HTTP status that an operation's error names; null if it got no response. */
export function httpStatusOf({ error }: Op): number | null {
  const [, status] = /(?:^http-|\bstatus )(\d{3})\b/.exec(`${error?.code} ${error?.text}`) ?? [];
  return status === undefined ? null : Number(status);
}

/** Whether the system turned the client away: for its credentials or its rate, or to another page. */
export function isDenied(op: Op): boolean {
  return [301, 302, 303, 401, 403, 429].includes(httpStatusOf(op) ?? 0);
}

/** Whether a node answered that it cannot take requests now, for example because it does not lead. */
export function isUnavailable({ error }: Op): boolean {
  const code = plainWords(error?.code ?? '');
  if (code === 'temporarily-unavailable' || code === 'unwell') return true;
  return NOT_LEADER.test(`${code} ${plainWords(error?.text ?? '')}`);
}

/** Whether the request got no response at all. */
export function isUnreached({ error }: Op): boolean {
  const { code = '', text = '' } = error ?? {};
  return (
    /^(timeout|unreachable|closed|stuck|no-client|no-reply|not-sent)$/.test(code) ||
    /\bE(CONN|HOST|NET|PIPE|TIMEDOUT)|socket hang up|fetch failed/.test(`${code} ${text}`)
  );
}

/** Whether a node answered only that the key belongs to another shard. */
export function namesOtherShard({ error }: Op): boolean {
  const words = `${plainWords(error?.code ?? '')} ${plainWords(error?.text ?? '')}`;
  return OTHER_SHARD.test(words) && !OTHER_ROLE.test(words);
}
