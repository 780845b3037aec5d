// Waits until the cluster serves: after it has started, and again after healing.

import { HarnessError, HookError } from '../../base/errors.ts';
import { hook } from '../../base/hook.ts';
import { START_WITHIN_MS } from '../../base/start-limit.ts';
import type { Statuses } from '../../faults/survey.ts';
import { lastEvent } from '../../history/recorded-history.ts';
import type { NodeId } from '../../node/types.ts';
import { startError } from '../../runtime/abilities/refusals.ts';
import { leadersIn } from '../../system/roles.ts';
import { describeError, endForHook } from '../lifecycle/hook-failure.ts';
import { StartHooks } from '../lifecycle/start-hooks.ts';
import type { LiveRun } from '../live/live-run.ts';
import { findObstacle } from '../waits/node-sight.ts';
import { readinessWait, type SetupProgress, statusWait } from '../waits/start-waits.ts';
import type { PreparedRun } from './prepare.ts';
import { watchStart } from './stuck-start.ts';

/** Time for a few last polls, if the recovery was already awaited or no node is left to recover. */
const LAST_POLLS_MS = 1_000;
/** Time for the remaining nodes to replace a leader that has exited, before their final reads. */
const SETTLE_MS = 5_000;

/** Waits until the cluster serves for the first time; throws where the user is to mend that. */
export function awaitStart(run: PreparedRun, live: LiveRun): Promise<boolean> {
  const { afterStart } = run.dependencies.system;
  if (afterStart !== undefined) {
    // No wait for the hook is longer than this limit.
    const attemptMs = (): number =>
      live.failures.hasServed ? run.recoverWithinMs : startLimitMs(run);
    const hooks = new StartHooks(afterStart, live, attemptMs);
    live.startHooks = hooks;
    hook(live.monitor, 'pendingHook', (node, life) => hooks.observe(node, life));
  }
  return watchStart(run, live, (abandoned) => awaitReady(run, live, abandoned));
}

function startLimitMs({ dependencies }: PreparedRun): number {
  return dependencies.system.recovery?.startWithinMs ?? START_WITHIN_MS;
}

async function awaitReady(
  run: PreparedRun,
  live: LiveRun,
  abandoned: AbortSignal,
): Promise<boolean> {
  const { system } = run.dependencies;
  const { monitor, signals, exits, startHooks } = live;
  // A node that exits before any fault will not come back, unless it has a restart policy.
  const isFinal = system.explainStart !== undefined;
  const overdue = run.points === null ? [abandoned] : [abandoned, run.points.session.start.signal];
  const signal = isFinal ? AbortSignal.any([signals.run, exits.signal, ...overdue]) : signals.run;
  const limitMs = startLimitMs(run);
  const setup: SetupProgress = { isForming: false, isDone: system.setup === undefined };
  const setUp = async (): Promise<boolean> => {
    const [first] = system.formation?.nodes ?? [];
    if (first !== undefined) {
      setup.isForming = true;
      await system.formation?.form(monitor.accessTo(first), signal);
      setup.isForming = false;
      setup.obstacle = undefined;
    }
    return startHooks ? startHooks.setUp(system, limitMs, signal) : monitor.setUp(limitMs, signal);
  };
  const session = run.points?.session;
  if (session) hook(monitor, 'beginPreparation', (services) => session.beginPreparation(services));
  const isUp = (statuses: Statuses): boolean =>
    monitor.isReady(statuses) &&
    live.supervisor.unstable === null &&
    !session?.isBusy &&
    !startHooks?.problem();
  hook(monitor, 'noteObstacle', (text) => {
    setup.obstacle = describeError(run.dependencies.secrets?.redact(text) ?? text);
  });
  const endWait = run.waits.begin(readinessWait(run, live, limitMs, setup));
  try {
    setup.isDone = await (session?.repeatIfInterrupted(setUp) ?? setUp());
    if (setup.isDone && (await monitor.until(isUp, limitMs, signal))) {
      live.failures.noteServed();
      run.points?.noteReady();
      return true;
    }
  } catch (cause) {
    const isUnrelated = signals.run.aborted || cause instanceof HarnessError;
    throw isUnrelated ? cause : startError(system.name, live.refusals, cause);
  } finally {
    endWait();
  }
  if (signals.run.aborted) return false;
  if (live.refusals.some(({ isOptional }) => !isOptional))
    throw startError(system.name, live.refusals);
  const { refusal } = live.failures;
  if (refusal !== null && exits.fatal === null) throw refusal;
  const isCrashing =
    exits.fatal !== null || (session?.start.signal.aborted && session.start.obstacle.exit);
  const message = isCrashing ? null : startHooks?.problem();
  if (message)
    throw new HookError({ message, hint: 'correct this hook, or the error that it reports' });
  const waitedMs = Math.floor(live.cluster.clock.now() / 1e9) * 1_000;
  if (system.explainStart !== undefined) {
    const cause = await system.explainStart({
      waitedMs,
      statuses: monitor.last,
      obstacle: exits.fatal === null ? await findObstacle(run, live) : null,
      exits: exits.fatal === null ? [] : [exits.fatal],
      access: (node) => monitor.accessTo(node),
    });
    throw startError(system.name, live.refusals, cause);
  }
  run.doubts.push({
    code: 'no-recovery',
    text: `the cluster was not ready within ${waitedMs / 1000} s of starting${statusError(live)}`,
  });
  return false;
}

/** Returns whether the final phase can begin. */
export async function awaitRecovery(run: PreparedRun, live: LiveRun): Promise<boolean> {
  // Whether and when it serves again is then for the final phase to see, and to be judged.
  if (run.dependencies.workload.needsNoClient) return true;
  const failure = live.recovery?.failure ?? null;
  // On a starved host, late effects would count as lost.
  if (failure?.starvation != null) return false;
  // A failed recovery or restart check has already waited for that long.
  const hasWaited = failure !== null || (run.restart !== null && run.restart.verdict !== 'valid');
  const dead = await abandonedNodes(live);
  const living = live.roster.members.filter((node) => !dead.includes(node));
  const isUsers = run.dependencies.system.recovery !== undefined;
  const isOver = living.length === 0 && (isUsers || run.panics?.result() != null);
  let limitMs = isOver ? LAST_POLLS_MS : run.recoverWithinMs;
  const { monitor, cluster, signals } = live;
  const start = cluster.clock.now();
  const waitedMs = (): number => (cluster.clock.now() - start) / 1e6;
  const lacksOnlyDead = (statuses: Statuses): boolean =>
    dead.length > 0 &&
    waitedMs() >= SETTLE_MS &&
    living.every((node) => statuses.get(node)) &&
    mayServeReads(run, live);
  // A damaged node may refuse its hook, and one that keeps exiting cannot accept it.
  const hookProblem = (): string | null =>
    hasWaited || run.exemption !== null ? null : (live.startHooks?.problem() ?? null);
  const isDecided = (statuses: Statuses): boolean =>
    !hookProblem() && (monitor.isReady(statuses) || lacksOnlyDead(statuses));
  const isInTime = await run.waits.during(
    statusWait(run, live, 'the cluster to become ready again', limitMs),
    () => monitor.until(isDecided, hasWaited ? LAST_POLLS_MS : limitMs, signals.work),
  );
  if (isInTime) {
    if (dead.length === 0 || monitor.isReady(monitor.last)) return true;
    limitMs = Math.floor(waitedMs() / 1_000) * 1_000;
  }
  if (live.stopped !== null) return false;
  const problem = hookProblem();
  if (problem !== null) endForHook(live, problem);
  if (!live.signals.run.aborted && failure === null) {
    // The restart check may have ended before the limit.
    const when =
      isUsers && run.restart?.verdict === 'invalid' ? 'after' : `within ${limitMs / 1000} s of`;
    run.doubts.push({
      code: 'no-recovery',
      text: `the cluster did not recover ${when} healing${statusError(live)}`,
    });
  }
  run.isUnready = true;
  return !live.signals.run.aborted && mayServeReads(run, live);
}

/** The members that have exited, and that nothing will restart. */
async function abandonedNodes({ roster, exits, cluster }: LiveRun): Promise<readonly NodeId[]> {
  const nodes: NodeId[] = [];
  for (const node of roster.members) {
    const last = exits.unexpected.findLast(({ exit }) => exit.node === node);
    if (last?.restart === 'none' && (await cluster.nodeState(node)).status === 'down')
      nodes.push(node);
  }
  return nodes;
}

/**
 * The nodes of a store that still serve must have its data. In an application, a service that is
 * down may hold work that the final observations would report as lost.
 */
function mayServeReads({ dependencies, work }: PreparedRun, live: LiveRun): boolean {
  const { recovery } = dependencies.system;
  if (recovery === undefined || work.probes !== undefined) return false;
  const { nodes, clients, faults, exits, recording } = live;
  const since = Math.max(faults.at(-1)?.healedAt ?? 0, exits.lastAt);
  if (nodes === null) {
    const served = lastEvent(recording.recorder.history, ({ type }) => type === 'ok');
    const isAlone = clients.renewal.clientNodes.length === 1;
    return !recovery.isApplication && isAlone && (served?.time ?? 0) > since;
  }
  // Replicas that have lost their leader cannot catch up, although it may have all the data.
  const { clientNodes } = clients.renewal;
  // A write to one shard does not show that the others have a leader.
  const isSharded = live.topology.found?.kind === 'sharded';
  if (isSharded && clientNodes.some((node) => !live.monitor.last.get(node))) return false;
  return (
    (!isSharded && leadersIn(live.monitor.last).length > 0) ||
    clientNodes.some((node) => nodes.servesSince(node, 'write', since)) ||
    clientNodes.every((node) => nodes.servesSince(node, 'read', since))
  );
}

/** The end of a sentence that names the first failed status request; empty if there is none. */
export function statusError({ monitor }: LiveRun): string {
  const node = [...monitor.last.keys()].find((id) => monitor.errors.has(id));
  return node === undefined ? '' : `; status() of ${node} failed: ${monitor.errors.get(node)}`;
}
