// Describes the waits of a cluster that has started: for its operations, and for its restarted nodes.

import type { FaultController } from '../../faults/controller.ts';
import { errorWithRequest, isExpectedError } from '../../history/expected-error.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { describeExits, findRepeatedError, lookAtNodes, silentNodes } from './node-sight.ts';
import { withLog } from './sight.ts';
import { NOTICE_MS, type Wait } from './wait-reports.ts';

/** Enough to get past the regular refusals of a workload. */
const EVENTS_READ = 200;

/** `unserved` says which operations have yet to succeed. A node that is away explains that. */
export function serviceWait(
  run: PreparedRun,
  live: LiveRun,
  { awaited, limitMs }: { readonly awaited: string; readonly limitMs?: number | undefined },
  unserved: () => string | undefined,
  isStart = true,
): Wait {
  const since = live.cluster.clock.now();
  return {
    noticeMs: isStart ? NOTICE_MS.start : NOTICE_MS.recovery,
    async look() {
      const isAway = silentNodes(live).length > 0 || live.supervisor.unstable !== null;
      const cause = isAway ? undefined : unserved();
      const sight =
        isAway || (cause === undefined && !live.monitor.isReady(live.monitor.last))
          ? await lookAtNodes(run, live, since)
          : withLog(cause, findRepeatedError(run, live, since));
      return { awaited, limitMs, ...sight };
    },
  };
}

/** Describes the latest error that a healthy system would not return. */
export function lastErrorIn(history: {
  readonly length: number;
  slice(start: number): readonly Op[];
}): () => string | undefined {
  const start = history.length;
  return () => {
    const op = history
      .slice(Math.max(start, history.length - EVENTS_READ))
      .findLast((each) => each.error !== undefined && !isExpectedError(each, true));
    return op && `${op.f} failed: ${errorWithRequest(op)}`;
  };
}

/** Lasts as long as the faults. It reports the nodes that should be back, also during another fault. */
export function restartWait(run: PreparedRun, live: LiveRun, faults: FaultController): Wait {
  const { clock } = live.cluster;
  const stoppedAt = new Map<NodeId, number>();
  return {
    noticeMs: 0,
    async look() {
      const stopped = live.roster.active.filter((node) => !faults.keepsRunning(node));
      for (const node of stopped) stoppedAt.set(node, clock.now());
      // A node with a damaged disk may refuse to start.
      const silent = silentNodes(live).filter(
        (node) => !stopped.includes(node) && faults.undamaged().includes(node),
      );
      // The progress of other runs already has a line for each exit.
      const exit = run.scenarios === null ? undefined : await describeExits(live, silent);
      if (exit !== undefined) return { awaited: 'all nodes to run', cause: exit };
      const late = silent.filter((node) => {
        const since = stoppedAt.get(node) ?? Number.POSITIVE_INFINITY;
        const hasReturned = (live.monitor.respondedAt.get(node) ?? 0) > since;
        return !hasReturned && clock.now() - since >= NOTICE_MS.recovery * 1e6;
      });
      if (late[0] === undefined) return null;
      const sight = await lookAtNodes(run, live, stoppedAt.get(late[0]), late);
      return { awaited: `${late.join(', ')} to respond again`, ...sight };
    },
  };
}
