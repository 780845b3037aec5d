// Connects the recovery watch to a live run of a user's system or a suite.

import type { Probes } from '../../../workloads/probes.ts';
import { nextPoll, OVER } from '../../base/clock.ts';
import type { Pacing } from '../../faults/control/pacing.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { Generator } from '../../generator/generator.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { Doubt } from '../../results/run.ts';
import { hasHookFailed, hasRuntimeFailed } from '../../verdict/run-facts.ts';
import type { Interpreted } from '../clients/interpreter.ts';
import { runDefaults } from '../defaults.ts';
import { endForHook } from '../lifecycle/hook-failure.ts';
import { Operator } from '../lifecycle/operator.ts';
import type { LiveRun } from '../live/live-run.ts';
import { type JoinLimits, NodeNeeds } from '../nodes/node-needs.ts';
import { Baseline } from '../recovery/baseline.ts';
import { crashObstacle } from '../recovery/crash-obstacle.ts';
import { crashesOf } from '../recovery/crashes.ts';
import { doubtHurriedPlan, faultNames, recoveryResult } from '../recovery/result.ts';
import type { Obstacle } from '../recovery/service.ts';
import { unreadyObstacle } from '../recovery/silent-nodes.ts';
import { RecoveryWatch } from '../recovery/watch.ts';
import { withProbes } from '../recovery/with-probes.ts';
import { serviceWait } from '../waits/service-waits.ts';
import type { PreparedRun } from './prepare.ts';

/** A restart may replay logs that the first start did not have. */
const STARTS = 3;
/** The opening failover may need the other two thirds of a run with a fixed length. */
const JOIN_SHARE_MAX = 1 / 3;
/** Noticing the end this late only adds a few operations to the history. */
const LOOK_MS = 100;
/** The watch ends the last wait long before this. */
const LAST_WAIT_MS = 24 * 3_600_000;

/** Call it when the system has started: the cluster's clock then shows how long that took. */
export function defaultLimitMs({ cluster }: LiveRun): number {
  return Math.max(
    runDefaults.recoverWithinMs,
    Math.ceil((STARTS * cluster.clock.now()) / 1e9) * 1_000,
  );
}

/** Null for a bundled system, and for a run that follows Maelstrom's schedule or has no load. */
export function watchRecovery(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): RecoveryWatch | null {
  const { spec, work, dependencies } = run;
  const { system, workload, observer } = dependencies;
  if (system.recovery === undefined) return null;
  const { isApplication, withinMs: limitMs = defaultLimitMs(live) } = system.recovery;
  run.recoverWithinMs = limitMs;
  if (spec.likeMaelstrom === true || spec.rate === 0) return null;
  const homeOf = ({ process }: Op): NodeId | undefined =>
    isApplication && live.nodes === null ? live.clients.homeOf(process as number) : undefined;
  const baseline = new Baseline(workload, work, homeOf, spec.exploration?.learned?.scarce);
  for (const op of live.recording.recorder.history) baseline.op(op);
  const isRealTime = spec.runtime !== 'sim';
  const watch = new RecoveryWatch({
    ...{ baseline, isRealTime },
    get limitMs() {
      return run.recoverWithinMs;
    },
    // Only faults wait for a late start. Without them, the run could end before this limit.
    startLimitMs: run.plan.length > 0 ? (system.recovery.startWithinMs ?? defaultLimitMs(live)) : 0,
    nodeNeeds: live.nodes
      ? new NodeNeeds(live.nodes, () => obligedNodes(run, live, faults), joinLimits(run, live))
      : undefined,
    clock: live.cluster.clock,
    stalls: live.cluster.remote?.stalls,
    remoteShare: live.cluster.remote?.processorShare,
    probes: work.probes && (run.points === null ? work.probes : withoutBacklogs(work.probes)),
    patience: live.lateEffects,
    scarce: spec.exploration?.learned?.scarce,
    signal: live.signals.work,
    nodesObstacle(since) {
      const found = [crashLoop(live, since), unready(run, live, faults, since)];
      return found.find((each) => each?.isCertain) ?? found.find(Boolean) ?? null;
    },
    whyDown: () =>
      live.roster.members.map((id) => live.cluster.servers?.whyDown?.(id)).find(Boolean),
    unreadyPod: () => live.cluster.orchestrator?.unready(damagedNodes(live, faults)) ?? null,
    readinessLagMs: live.cluster.orchestrator?.readinessLagMs(),
    isRepetition: isGuaranteed(run) && observer.repeatsRecovery?.() === true,
    isFutile: () => !isGuaranteed(run) && live.exits.hasAbandonedNode,
    onFailure({ exit }) {
      // A node that keeps exiting cannot accept its hook.
      const problem = hookProblem(live, faults, exit?.node);
      if (problem !== null) endForHook(live, problem);
    },
    onWait({ healed = [], unserved, ...wait }) {
      const awaited = healed.length > 0 ? `recovery from ${faultNames(healed)}` : wait.awaited;
      const isStart = !baseline.hasServed;
      return run.waits.begin(serviceWait(run, live, { ...wait, awaited }, unserved, isStart));
    },
  });
  if (!baseline.hasServed) watch.verify();
  if (system.afterOutage) new Operator(system.afterOutage, run, live, faults, watch).start();
  return watch;
}

function joinLimits(
  { spec, plan, scenarios, dependencies }: PreparedRun,
  live: LiveRun,
): JoinLimits {
  const isExtensible = spec.plan === null && spec.baseTimeLimitMs !== undefined;
  const lengthMs = Math.min(spec.timeLimitMs, (scenarios && plan[0]?.until) ?? Infinity);
  const failingMs = Math.min(
    dependencies.system.recovery?.startWithinMs ?? defaultLimitMs(live),
    isExtensible ? Infinity : lengthMs * JOIN_SHARE_MAX,
  );
  return { failingMs, refusingMs: Math.min(failingMs, defaultLimitMs(live)) };
}

/** A row that one fault has left behind is no outage, and its rule reports it in any case. */
function withoutBacklogs(probes: Probes): Probes {
  return {
    ...probes,
    watchBackground: () => probes.watchBackground().filter(({ needsRequests }) => needsRequests),
  };
}

/** The nodes that must answer their clients. One with a damaged disk may refuse to start. */
export function obligedNodes(
  { spec }: PreparedRun,
  { clients, exits }: LiveRun,
  faults: FaultController,
): readonly NodeId[] {
  const { clientNodes } = clients.renewal;
  if (spec.concurrency < clientNodes.length) return [];
  const undamaged = faults.undamaged();
  return clientNodes.filter(
    (node) =>
      undamaged.includes(node) && !exits.all.some((exit) => exit.node === node && exit.isDamaged),
  );
}

export function isGuaranteed({ dependencies }: PreparedRun): boolean {
  const { isApplication = false, withinMs } = dependencies.system.recovery ?? {};
  return isApplication || withinMs !== undefined || dependencies.workload.needsNoClient === true;
}

/**
 * Every system must start on the files that a crash or a failed sync has left. As for the `restart`
 * checker, a busy host does not excuse repeated exits.
 */
function cannotRestart({ points }: PreparedRun, { recovery }: LiveRun): boolean {
  const exit = recovery?.failure?.obstacle.exit;
  return exit !== undefined && points?.session.hasFileFault(exit.node) === true;
}

function crashLoop({ supervisor, crashLoops }: LiveRun, healedAt: number): Obstacle | null {
  const { unstable, firstFaultAt } = supervisor;
  if (unstable === null) return null;
  const { exit, exits, since } = unstable;
  const obstacle = crashObstacle(exit, exits, since >= firstFaultAt);
  return {
    ...obstacle,
    isPermanent: obstacle.isCertain && crashLoops.isPermanent(exit.node, healedAt),
  };
}

function hookProblem(live: LiveRun, faults: FaultController, except?: NodeId): string | null {
  const isObliged = (node: NodeId): boolean => node !== except && faults.undamaged().includes(node);
  return live.startHooks?.problem(live.roster.members.filter(isObliged)) ?? null;
}

/** A node with a damaged disk may refuse to start, so then only operations count. */
function unready(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  since: number,
): Obstacle | null {
  const text = hookProblem(live, faults);
  if (text !== null) return { kind: 'not-recovered', text, isCertain: false, ops: [] };
  return live.readyAt > since || hasDamage(live, faults) ? null : unreadyObstacle(run, live, since);
}

function damagedNodes({ cluster, exits }: LiveRun, faults: FaultController): readonly NodeId[] {
  const undamaged = faults.undamaged();
  return cluster.nodes.filter(
    (node) =>
      !undamaged.includes(node) || exits.all.some((exit) => exit.node === node && exit.isDamaged),
  );
}

function hasDamage(live: LiveRun, faults: FaultController): boolean {
  return damagedNodes(live, faults).length > 0;
}

export function pacingOf(
  { spec, dependencies }: PreparedRun,
  watch: RecoveryWatch,
  timeLimitMs: number,
): Pacing {
  const isSequential = dependencies.system.faultSchedule === 'sequential';
  return {
    isSequential,
    isGenerated: spec.plan === null,
    timeLimitMs,
    awaitService: (limitMs) => watch.awaitService(limitMs, isSequential),
    hasFailed: () => watch.failure !== null,
  };
}

interface WatchedLoad {
  readonly load: Generator;
  readonly injecting: Promise<void>;
  /** The time limit, which may change until `injecting` settles. */
  readonly limitMs: () => number;
}

/** Runs the main phase's load. It ends early if the system is down and no fault is left. */
export async function runWatchedLoad(
  { spec, work, scenarios }: PreparedRun,
  live: LiveRun,
  watch: RecoveryWatch,
  { load, injecting, limitMs }: WatchedLoad,
): Promise<Interpreted> {
  // A script already contains the probes of the run that it was written from.
  const isProbed = work.probes !== undefined && spec.script === null;
  const generator = isProbed ? withProbes(load, () => watch.round) : load;
  let isInjecting = true;
  void Promise.allSettled([injecting]).then(() => {
    isInjecting = false;
  });
  const { clock } = live.cluster;
  const start = clock.now();
  // An idle interpreter does not notice that its limit has changed.
  const isLate = (): boolean =>
    spec.baseTimeLimitMs !== undefined && clock.now() > start + limitMs() * 1e6;
  const isOver = (): boolean =>
    !isInjecting && (watch.failure !== null || scenarios !== null || isLate());
  const worked = await interpretUntil(live, generator, limitMs, isOver);
  if (worked.ended) watch.hasLoad = false;
  return worked;
}

/** Heals all faults, and continues the load until the system has recovered. Returns the rest. */
export async function awaitLastRecovery(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  watch: RecoveryWatch,
  load: Generator,
): Promise<Generator> {
  await faults.healAll();
  watch.verifyAtEnd(live.supervisor.unstable !== null);
  if (!watch.isWaiting || live.signals.work.aborted) return load;
  run.phases.enter('heal', 'waiting until the system serves again');
  const { ended, rest } = await interpretUntil(live, load, LAST_WAIT_MS, () => !watch.isWaiting);
  if (ended) watch.hasLoad = false;
  await watch.awaitService(LAST_WAIT_MS);
  return rest;
}

async function interpretUntil(
  { cluster, clients }: LiveRun,
  generator: Generator,
  limitMs: number | (() => number),
  isOver: () => boolean,
): Promise<Interpreted> {
  const end = new AbortController();
  const look = async (): Promise<void> => {
    while (!end.signal.aborted && !isOver()) await nextPoll(cluster.clock, LOOK_MS, end.signal);
    end.abort(OVER);
  };
  void look();
  return clients.interpret(generator, limitMs, end.signal).finally(() => end.abort(OVER));
}

/** Adds recovery times, crashes and their result to the run. */
export function recordRecovery(run: PreparedRun, live: LiveRun): void {
  const { spec, dependencies, recoverWithinMs: limitMs } = run;
  if (dependencies.system.recovery === undefined) return;
  const watch = live.recovery;
  live.faults = live.faults.map((fault) => {
    const recovery = watch?.outcomes.get(fault.id);
    return recovery === undefined ? fault : { ...fault, recovery };
  });
  run.crashes = crashesOf(live.exits.unexpected, live.faults, limitMs);
  const failure = hasHookFailed(run) ? null : (watch?.failure ?? null);
  const isUnstartable = cannotRestart(run, live);
  const { result, doubts } = recoveryResult({
    ...{ limitMs, faults: live.faults, crashes: run.crashes },
    failure: failure && isUnstartable ? { ...failure, starvation: null } : failure,
    isGuaranteed: isGuaranteed(run) || isUnstartable,
    isApplication: dependencies.system.recovery?.isApplication === true,
    isOnlyCheck: dependencies.workload.needsNoClient === true,
    exemption: hasRuntimeFailed(run.doubts)
      ? 'the runtime failed'
      : hasHookFailed(run)
        ? 'a hook failed'
        : run.exemption,
  });
  const earlier = result?.verdict === 'invalid' ? result.anomalies : [];
  run.recovery =
    live.unanswered === null || hasRuntimeFailed(run.doubts)
      ? result
      : {
          verdict: 'invalid',
          anomalies: [...earlier, live.unanswered],
          statistics: result?.statistics ?? {},
        };
  run.doubts.push(...doubts, ...doubtEarlyFaults(run, live));
  const isWritten = spec.plan !== null && spec.script === null && spec.profile === null;
  if (isWritten && watch?.hasLoad && run.points === null && run.scenarios === null)
    run.doubts.push(...doubtHurriedPlan(live.faults));
}

/** Generated faults that all hit an empty system tested nothing. A user's plan may intend that. */
function doubtEarlyFaults({ spec, plan, points }: PreparedRun, live: LiveRun): readonly Doubt[] {
  // The faults of a fixed interval are in `spec.plan`. The user's own plan has no nemeses.
  const isGenerated = spec.plan === null || (spec.nemesis.length > 0 && spec.profile === null);
  const writtenAt = live.recovery?.firstWriteAt ?? null;
  if (!isGenerated || spec.script !== null || points !== null || writtenAt === null) return [];
  const ids = new Set(plan.map(({ id }) => id));
  const faults = live.faults.filter(({ id }) => ids.has(id));
  if (faults.length === 0 || faults.some(({ healedAt }) => healedAt > writtenAt)) return [];
  const text =
    'no write succeeded until the last fault had ended, so the faults tested nothing; add a `ready` check that waits until the system serves, or raise --time-limit';
  return [{ code: 'no-recovery', text }];
}

/** Why no system need recover from these faults; null if it must. */
export function exemptionOf(live: LiveRun, faults: FaultController): string | null {
  if (hasDamage(live, faults)) return 'a fault damaged synced data';
  const isUnfinished = faults.problems.length > 0 || faults.hasFailedProcedure;
  return isUnfinished ? 'a fault was not carried out or healed as planned' : null;
}
