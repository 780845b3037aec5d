// Reports data that a cluster with `recoverWithin` no longer returns, although it serves other requests.

import { checkNodeReads } from '../../../checkers/node-reads.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { LiveRun } from '../live-run.ts';
import { errorOf } from '../recovery/service.ts';
import type { PreparedRun } from './prepare.ts';

/** `start` is the position of the first final read. They were repeated for `limitMs`. */
export function reportUnreadableData(
  run: PreparedRun,
  live: LiveRun,
  start: number,
  limitMs: number,
): void {
  if (run.exemption !== null || run.isUnready || live.exits.hasAbandonedNode) return;
  const failed = unservedRead(eventsBetween(live.recording.recorder.history, 0), start);
  if (failed?.node === undefined) return;
  const { node, f, key, time } = failed;
  run.nodeReads = checkNodeReads(
    [{ node, request: `${f} ${key}`, error: errorOf(failed), time }],
    limitMs,
  );
}

/**
 * The last error of a key that was read before `start`, but never from there on. A timeout does not
 * count, because a busy host or a large result can cause it.
 */
export function unservedRead(events: Iterable<Op>, start: number): Op | undefined {
  const readable = new Set<string>();
  const errors = new Map<string, Op>();
  const served = new Set<string>();
  for (const op of events) {
    if (op.type === 'invoke' || op.key === undefined) continue;
    const request = `${op.f} ${op.key}`;
    if (op.type === 'ok') (op.index < start ? readable : served).add(request);
    else if (op.index >= start) errors.set(request, op);
  }
  return [...errors].find(
    ([request, { error }]) =>
      readable.has(request) && !served.has(request) && error?.code !== 'timeout',
  )?.[1];
}
