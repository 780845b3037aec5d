// Reports data that a cluster with `recoverWithin` no longer returns, although it serves other requests.

import { checkNodeReads } from '../../../checkers/node-reads.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import { errorOf } from '../recovery/service.ts';
import type { PreparedRun } from './prepare.ts';

/** A key whose turn came late has too few attempts to rule out a passing error. */
const ERRORS_MIN = 10;
const CLIENT_FAILURES: readonly unknown[] = ['client-crashed', 'client-ended'];
/** Excludes `SlowDownRead`, with which an object store reports a lost read quorum, and numbers in paths. */
const OVERLOAD = /timed? ?out|deadline|too many requests|slow ?down(?!read)|(?<!\/)\b(429|504)\b/i;

/** `start` is the position of the first final read. They were repeated for `limitMs`. */
export function reportUnreadableData(
  run: PreparedRun,
  live: LiveRun,
  start: number,
  limitMs: number,
): void {
  if (run.exemption !== null || run.isUnready || live.exits.hasAbandonedNode) return;
  const failed = unservedRead(
    eventsBetween(live.recording.recorder.history, 0),
    start,
    live.clients.timeoutMs,
  );
  if (failed?.node === undefined) return;
  const { node, f, key, time } = failed;
  run.nodeReads = checkNodeReads(
    [{ node, request: `${f} ${key}`, error: errorOf(failed), time }],
    limitMs,
  );
}

/**
 * The last error of a key that was read before `start`, but never from there on. One timeout exempts
 * the key: a busy host or a large result can cause it, and the other errors may be followers' refusals.
 */
export function unservedRead(
  events: Iterable<Op>,
  start: number,
  timeoutMs: number,
): Op | undefined {
  const invokedAt = new Map<Op['process'], number>();
  const readable = new Set<string>();
  const exempt = new Set<string>();
  const streaks = new Map<string, readonly Op[]>();
  for (const op of events) {
    if (op.type === 'invoke') invokedAt.set(op.process, op.time);
    if (op.type === 'invoke' || op.key === undefined) continue;
    const request = `${op.f} ${op.key}`;
    if (op.type === 'ok') (op.index < start ? readable : exempt).add(request);
    else if (op.index >= start) {
      // A client or a proxy may have a shorter limit, and its own word for it.
      const isSlow = op.time - (invokedAt.get(op.process) ?? op.time) > (timeoutMs / 2) * 1e6;
      if (isSlow || OVERLOAD.test(`${op.error?.code} ${op.error?.text}`)) exempt.add(request);
      if (CLIENT_FAILURES.includes(op.error?.code)) exempt.add(request);
      streaks.set(request, [...(streaks.get(request) ?? []), op].slice(-ERRORS_MIN));
    }
  }
  const [, errors] =
    [...streaks].find(
      ([request, { length }]) =>
        readable.has(request) && !exempt.has(request) && length === ERRORS_MIN,
    ) ?? [];
  return errors?.at(-1);
}
