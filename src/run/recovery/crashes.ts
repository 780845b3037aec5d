// Relates the crashes of services to the faults that preceded them.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { NodeId } from '../../node/types.ts';
import type { Crash } from '../../results/run.ts';
import type { NodeExit } from '../../runtime/types.ts';
import { faultsAround } from '../findings/finding-faults.ts';

/** A crash loop in a long run must not flood the results. */
const REPEATS_APART_NS = 10e9;

export interface HandledExit {
  readonly exit: NodeExit;
  readonly time: number;
  readonly restart: Crash['restart'];
}

/** `limitMs` is how long after its end a fault may still cause a crash. */
export function crashesOf(
  exits: readonly HandledExit[],
  faults: readonly FaultRecord[],
  limitMs: number,
): readonly Crash[] {
  const crashes: Crash[] = [];
  const latest = new Map<string, { readonly index: number; readonly time: number }>();
  for (const { exit, time, restart } of exits) {
    // With `restart: always`, a service may exit by design.
    if (exit.code === 0 && restart === 'policy') continue;
    const { node, reason, lastLines = [] } = exit;
    const ids = causesOf(time, faultsAround(faults, time, time), limitMs).map(({ id }) => id);
    const key = `${node} ${restart} ${ids}`;
    const last = latest.get(key);
    const index = last && time - last.time < REPEATS_APART_NS ? last.index : crashes.length;
    const first = crashes[index] ?? {
      node,
      time,
      reason,
      lastLines,
      faults: ids,
      restart,
      times: 0,
    };
    crashes[index] = { ...first, times: first.times + 1 };
    latest.set(key, { index, time });
  }
  return crashes;
}

/** Of the faults around a crash: the active ones, or else the latest, unless it is too long ago. */
function causesOf(
  time: number,
  around: readonly FaultRecord[],
  limitMs: number,
): readonly FaultRecord[] {
  if (around.some(({ healedAt }) => healedAt >= time)) return around;
  return around.slice(-1).filter(({ healedAt }) => time - healedAt <= limitMs * 1e6);
}

/**
 * Whether the service was stopped together with others. Ordeal stops and starts them all at once,
 * where Compose would follow `depends_on`, so an exit then is not the service's failure.
 */
export function wasStoppedWithOthers(
  { node, time }: Crash,
  causes: readonly FaultRecord[],
): boolean {
  const stopped = new Set(causes.flatMap(({ resolved }) => stoppedBy(resolved)));
  return stopped.has(node) && stopped.size > 1 && causes.some((fault) => time <= startedBy(fault));
}

export function stoppedBy(resolved: FaultRecord['resolved']): readonly NodeId[] {
  const { nodes = [] } = nemesisOf(resolved.kind).asks(resolved);
  return nodes.filter(({ status }) => status !== 'paused').map(({ node }) => node);
}

/** A worker may still be loading when the application already serves. */
function startedBy({ healedAt, recovery }: FaultRecord): number {
  return healedAt + (recovery?.afterMs ?? 0) * 1e6 + REPEATS_APART_NS;
}
