// Describes the waits of a start: for the runtime's health checks and jobs, and then for the nodes.

import type { StartWait } from '../../runtime/lifecycle/start-wait.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { findRepeatedError, lookAtNodes, silentNodes } from './node-sight.ts';
import { lookAtLog, withLog } from './sight.ts';
import { NOTICE_MS, type Sight, type Wait } from './wait-reports.ts';

export function runtimeWait(run: PreparedRun, current: () => readonly StartWait[]): Wait {
  return {
    noticeMs: NOTICE_MS.start,
    look() {
      const waits = current();
      if (waits.length === 0) {
        // Until a node logs, the runtime is busy itself, and reports its images.
        const logs = nodeNames(run.spec).map((node) => lookAtLog(run, node));
        const log = logs.find((each) => each.repeatedError) ?? logs.find((each) => each.lastLine);
        return log ? { awaited: 'the nodes to start', ...withLog(undefined, log) } : null;
      }
      const seen = waits.map((wait) => ({ ...wait.look(), log: lookAtLog(run, wait.node) }));
      const { problem, limitMs, log } =
        seen.find((each) => each.hasExited) ??
        seen.find((each) => each.log.repeatedError) ??
        (seen[0] as (typeof seen)[number]);
      const awaited = waits.map(({ name }) => name).join(', ');
      return { awaited, limitMs, ...withLog(problem, log) };
    },
  };
}

export interface SetupProgress {
  isForming: boolean;
  isDone: boolean;
  /** Why the latest attempt of the setup failed, if it keeps trying. */
  obstacle?: string | undefined;
}

export function readinessWait(
  run: PreparedRun,
  live: LiveRun,
  limitMs: number,
  setup: Readonly<SetupProgress>,
): Wait {
  // The errors that the nodes log are mere consequences of a known obstacle.
  const lookAtSetup = (): Pick<Sight, 'cause'> => ({
    cause: setup.obstacle ?? findRepeatedError(run, live).repeatedError,
  });
  return {
    noticeMs: NOTICE_MS.start,
    async look() {
      // No status is requested until the cluster has formed.
      if (setup.isForming) {
        return { awaited: 'the cluster to form', limitMs, ...lookAtSetup() };
      }
      const hookProblem = live.startHooks?.problem();
      if (hookProblem) return { awaited: 'a hook', limitMs, cause: hookProblem };
      const silent = silentNodes(live);
      if (silent.length === 0 && !setup.isDone) {
        return { awaited: 'the setup to finish', limitMs, ...lookAtSetup() };
      }
      const awaited =
        silent.length > 0 ? `${silent.join(', ')} to respond` : 'the cluster to become ready';
      const { refusal } = live.failures;
      const sight = refusal ? { cause: refusal.message } : await lookAtNodes(run, live);
      return { awaited, limitMs, ...sight };
    },
  };
}

/** For a wait that only the statuses of the nodes can end. */
export function statusWait(
  run: PreparedRun,
  live: LiveRun,
  awaited: string,
  limitMs?: number,
): Wait {
  const since = live.cluster.clock.now();
  return {
    noticeMs: live.monitor.hasStarted ? NOTICE_MS.recovery : NOTICE_MS.start,
    look: async () => ({ awaited, limitMs, ...(await lookAtNodes(run, live, since)) }),
  };
}
