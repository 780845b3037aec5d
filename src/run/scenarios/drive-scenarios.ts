// Performs the scenarios of a plan one after another, and records the outcome of each.

import { scenarioOf } from '../../../nemeses/index.ts';
import { faultsIn } from '../../../nemeses/scenario/step-faults.ts';
import { OVER, sleep } from '../../base/clock.ts';
import { needsOf } from '../../faults/capabilities.ts';
import type { FaultController } from '../../faults/controller.ts';
import {
  INSTALL_MOMENT,
  type ScenarioParams,
  type ScenarioRecord,
} from '../../faults/vocabulary/scenario.ts';
import type { Doubt } from '../../results/run.ts';
import { disturbsClocks } from '../../runtime/clocks/wrong-clocks.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { declaresLeader } from '../../system/failover.ts';
import {
  exhaustedScenario,
  missingTarget,
  scenarioCutShort,
  unmetPremise,
  unperformedScenario,
} from '../../verdict/untested/scenarios.ts';
import { noteShortfall } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import { expectationIn, expectsLeader } from '../stages/failover.ts';
import { isKnownInvalid } from '../stages/known-violation.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { learnTopology } from '../topology/learn.ts';
import { Cast } from './cast.ts';
import type { EventFeed } from './event-feed.ts';
import { Execution } from './execution.ts';
import { FailoverTiming } from './failover-timing.ts';
import { nextScenario } from './next-scenario.ts';
import { describeUnmet } from './premises.ts';
import { learnCommonFunctions } from './race/common-functions.ts';
import { Race } from './race/race.ts';
import { ScenarioFaults } from './scenario-faults.ts';
import type { ScenarioRun } from './scenario-run.ts';
import { Scope } from './scope.ts';
import { SnapshotWatch } from './snapshot-watch.ts';
import type { StepParts } from './step-parts.ts';
import { Transfers } from './transfers.ts';
import { Waits } from './waits.ts';

/** A deposed leader needs some time to notice. */
const ONE_LEADER_FAILOVERS = 3;
/** A scenario that is tried alone needs stored data and a first snapshot too. */
export const WARM_UP = { writes: 60, limitMs: 3_000 };

interface Context {
  readonly run: PreparedRun;
  readonly live: LiveRun;
  readonly controller: FaultController;
  readonly feed: EventFeed;
  readonly scope: Scope;
  readonly timing: FailoverTiming;
  /** When the load began, in nanoseconds since the start of the run. */
  readonly start: number;
  /** The functions that a calm load keeps running. Empty unless a race learns. */
  readonly common: ReadonlySet<string>;
}

/** Call it when the load begins. */
export async function driveScenarios(
  run: PreparedRun,
  live: LiveRun,
  controller: FaultController,
  { records, feed }: ScenarioRun,
): Promise<void> {
  const { cluster, signals, reactions, recovery, topology } = live;
  const start = cluster.clock.now();
  const until = (timeMs: number, signal: AbortSignal): Promise<void> =>
    sleep(cluster.clock, Math.max(0, timeMs - (cluster.clock.now() - start) / 1e6), signal);
  const possible = [...run.plan, ...(run.dependencies.reserve ?? [])];
  if (needsOf(possible).some(disturbsClocks)) await controller.readClocks();
  await recovery?.awaitService(run.spec.timeLimitMs / 2);
  await learnTopology(run, live);
  if (reactions.leadership.lastElected === null && expectsLeader(run, live)) {
    const isRequired =
      declaresLeader(run.dependencies.system) || expectationIn(run, live).source !== 'unpromised';
    const miss = { expected: 'any-leader', demand: isRequired ? 'required' : 'awaited' } as const;
    run.facts.push({ kind: 'failover', group: topology.target.name, isServed: false, miss });
    if (isRequired) return;
  }
  // The steps would target the wrong nodes. The run reports why.
  if (topology.contradictions.length > 0) return;
  const ignoresRoles = ({ group }: ScenarioParams): boolean =>
    run.plan.map(scenarioOf).some((each) => each?.ignoreRoles && each.group === group);
  const common = new Set<string>();
  let hasLearned = false;
  const contexts = new Map<string, Context>();
  const contextOfTarget = (params: ScenarioParams): Context => {
    const { name } = topology.target;
    const scope = new Scope(live, ignoresRoles(params));
    const timing = new FailoverTiming(run, live, scope);
    const context = contexts.get(name) ?? {
      run,
      live,
      controller,
      feed,
      scope,
      timing,
      start,
      common,
    };
    contexts.set(name, context);
    return context;
  };
  for (;;) {
    const fault = run.plan[records.length] ?? (await nextScenario(run, live, controller, records));
    if (fault === undefined) return;
    if (!hasLearned && run.plan.some((each) => scenarioOf(each)?.race?.learn)) {
      for (const name of await learnCommonFunctions(live, topology.group)) common.add(name);
      hasLearned = true;
    }
    await until(fault.at, signals.work);
    if (signals.work.aborted || recovery?.failure || isKnownInvalid(run, live)) return;
    if (fault.mayMiss && records.length > 0 && run.dependencies.observer.isHurried?.()) return;
    // The remaining scenarios of a sweep would wait in vain for a node that nothing restarts.
    if (fault.mayMiss && records.length > 0 && live.exits.hasAbandonedNode) return;
    const params = scenarioOf(fault) as ScenarioParams;
    if (!aimAt(live, params)) {
      run.doubts.push(missingTarget(params.name ?? fault.id, params, describeMap(topology.map)));
      return;
    }
    run.dependencies.observer.scenarioBegan?.();
    const end = new AbortController();
    const signal = AbortSignal.any([signals.work, end.signal, live.bail?.ending ?? end.signal]);
    void until(fault.until, signal).then(() => end.abort(OVER));
    const [record, isLast] = await perform(fault, contextOfTarget(params), signal).finally(() =>
      end.abort(OVER),
    );
    aimAt(live, {});
    records.push(record);
    run.dependencies.observer.scenarioEnded?.(record);
    if (isLast) return;
    if (live.replicas !== null) await live.replicas.afterScenario();
  }
}

/** Makes the run follow the leader of a scenario's group. False if the map lacks its group or gateway. */
function aimAt(
  { topology, reactions, monitor }: LiveRun,
  { group, gateway }: Pick<ScenarioParams, 'group' | 'gateway'>,
): boolean {
  const { target, map } = topology;
  if ((gateway !== undefined && !map.gateways.includes(gateway)) || !topology.aimAt(group))
    return false;
  if (topology.target !== target) reactions.follow(topology.view(monitor.last));
  return true;
}

/** Also returns whether the run must end with this scenario. */
async function perform(
  fault: PlannedFault,
  context: Context,
  signal: AbortSignal,
): Promise<readonly [ScenarioRecord, boolean]> {
  const { run, live, controller, feed, scope, timing } = context;
  const params = scenarioOf(fault) as ScenarioParams;
  const from = live.recording.recorder.history.length;
  timing.plan(params.failoverMs, fault.mayMiss === true);
  if (fault === run.plan[0] && params.settleMs)
    await sleep(live.cluster.clock, params.settleMs, signal);
  // The leader may change during this wait.
  if (timing.isSettling) await timing.settle(signal);
  const cast = await castFor(params, context, signal);
  const faults = new ScenarioFaults(fault.id, live, controller, cast, scope);
  const waits = new Waits(run, live, faults, scope);
  const { moments = [] } = run.dependencies.system;
  const snapshots = new SnapshotWatch(moments.some(({ name }) => name === INSTALL_MOMENT));
  const deadline = context.start + fault.until * 1e6;
  const race =
    params.race && new Race(fault.id, params, params.race, { ...context, waits, deadline, signal });
  const [name, mayMiss] = [params.name ?? fault.id, fault.mayMiss === true];
  const transfers = new Transfers({ id: fault.id, run, live, log: controller.log, waits, signal });
  const parts = {
    ...{ run, live, name, scope, cast, faults, waits, timing, snapshots },
    ...{ controller, transfers, race, churnMs: params.churnMs },
  };
  const execution = new Execution(params, parts, feed);
  if (fault === run.plan[0]) await waits.writes(WARM_UP.writes, WARM_UP.limitMs, signal);
  const { steps, sightings } = execution;
  // Otherwise the first scenario would be blamed for a node that has never served.
  if (fault === run.plan[0] && !(await steps.servesOnEachNode()))
    steps.obstacle = { code: 'no-recovery', text: 'a node served no read before any fault' };
  await execution.run(signal);
  // A sweep checks that each operation succeeds in one of its scenarios.
  if (race && !fault.mayMiss && steps.obstacle === null) {
    await race.retryOperation();
    await steps.perform([], signal);
  }
  // The script of a shrunk run ends early on purpose.
  const isOutOfLoad = live.recovery?.hasLoad === false && run.spec.script === null;
  const obstacle = live.bail?.ending.aborted
    ? scenarioCutShort()
    : (steps.obstacle ?? exhaustedScenario({ isOutOfTime: signal.aborted, isOutOfLoad }));
  const outcome = outcomeOf(params, obstacle, parts);
  const { hasMissedFailover } = steps;
  const hasRunEnded =
    hasMissedFailover || live.signals.work.aborted || Boolean(live.recovery?.failure);
  run.doubts.push(
    ...unperformedScenario({ name, reason: outcome.reason, obstacle, mayMiss, hasRunEnded }),
  );
  // The premise of a trigger is its event.
  const premises = outcome.outcome === 'performed' && !params.trigger ? steps.unmet : [];
  const unmet = describeUnmet(premises, parts, steps.rounds.lacksService);
  if (unmet !== undefined && !hasMissedFailover)
    noteShortfall(run, unmetPremise(name, unmet, mayMiss));
  const record: ScenarioRecord = {
    ...{ id: fault.id, ...outcome, from, until: live.recording.recorder.history.length },
    hasLeader: scope.hasLeader,
    ...(timing.measuredMs !== undefined && { failoverMs: timing.measuredMs }),
    ...(timing.ownMs !== undefined && { ownFailoverMs: timing.ownMs }),
    ...(steps.settleMs !== undefined && { settleMs: steps.settleMs }),
    ...(cast.there !== null && { there: cast.there }),
    ...(steps.isPromoted !== undefined && { isPromoted: steps.isPromoted }),
    ...(steps.lacksFailover && { lacksFailover: true }),
    ...(unmet && { unmet }),
    ...(snapshots.install && { install: snapshots.install }),
    ...(race && { race: race.record }),
    ...(steps.rounds.record && { churn: steps.rounds.record }),
    events: sightings.all,
    ...(sightings.isTruncated && { hasMoreEvents: true }),
  };
  return [record, record.outcome === 'unfinished' || hasMissedFailover || run.liveness !== null];
}

function outcomeOf(
  { trigger }: ScenarioParams,
  obstacle: Doubt | null,
  { faults: { miss }, cast: { there }, race }: StepParts,
): Pick<ScenarioRecord, 'outcome' | 'reason'> {
  if (obstacle !== null) return { outcome: 'unfinished', reason: obstacle.text };
  if (miss !== undefined) return { outcome: 'impossible', reason: miss };
  if (trigger === undefined || there !== null) return race?.miss ?? { outcome: 'performed' };
  return { outcome: 'missed', reason: `the event "${trigger.event}" did not occur` };
}

async function castFor(
  params: ScenarioParams,
  { live, scope, timing }: Context,
  signal: AbortSignal,
): Promise<Cast> {
  const { reactions, monitor, clients, cluster, topology } = live;
  const hasOneLeader = (): boolean => reactions.leadership.leaders.length === 1;
  if (scope.hasLeader) await monitor.until(hasOneLeader, timing.of(ONE_LEADER_FAILOVERS), signal);
  const { leaders, lastElected } = reactions.leadership;
  const leader = hasOneLeader() ? (leaders[0] ?? null) : lastElected;
  const { nodes, voters, group } = scope;
  const withData = nodes.filter((node) => !group.witnesses?.includes(node));
  const withClients = withData.filter((node) => clients.renewal.clientNodes.includes(node));
  return new Cast({
    nodes: voters,
    nonVoters: nodes.filter((node) => !voters.includes(node)),
    gateways: params.gateway === undefined ? topology.map.gateways : [params.gateway],
    leader: scope.hasLeader ? leader : null,
    turn: params.turn ?? 0,
    preferred: withClients.length > 0 ? withClients : withData,
    wipeable: faultsIn(params).includes('wipe') ? cluster.disks?.spareDisks : undefined,
  });
}
