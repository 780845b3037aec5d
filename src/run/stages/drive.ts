// The phases between a started and a stopped cluster: rehearsal, main, liveness, heal and final.

import { hook } from '../../base/hook.ts';
import type { FaultController } from '../../faults/controller.ts';
import { nemesisNameOf } from '../../faults/plan/opening.ts';
import type { Generator } from '../../generator/generator.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import { doubtControl } from '../../verdict/untested/faults.ts';
import { lookAtFiles } from '../invariants/files.ts';
import { awaitRest } from '../invariants/rest.ts';
import { asksForLiveness } from '../judging/judge.ts';
import type { LiveRun } from '../live/live-run.ts';
import { describeStatuses } from '../live/recording.ts';
import { leaveCoreAlone } from '../liveness-phase.ts';
import { wipeWarnings } from '../nodes/wiped-nodes.ts';
import { coreOf } from '../parts.ts';
import type { PointRun } from '../points/point-run.ts';
import { watchReplicas } from '../replicas/replica-watch.ts';
import { linkAttempts } from '../summaries/attempt-results.ts';
import { findMembers } from '../topology/find-members.ts';
import { watchTopology } from '../topology/learn.ts';
import { restartWait } from '../waits/service-waits.ts';
import { awaitAnswers } from './await-answers.ts';
import { BailWatch } from './bail-watch.ts';
import { confirmWrites } from './confirm-writes.ts';
import { createController } from './create-controller.ts';
import { checkEachNode, watchNodes } from './each-node.ts';
import { awaitLeader } from './failover.ts';
import { finalPhase } from './final-phase.ts';
import { confirmInMemory } from './in-memory.ts';
import { isKnownInvalid } from './known-violation.ts';
import { mainPhase } from './main-phase.ts';
import { requireRole } from './missing-role.ts';
import { readFromEachNode } from './node-reads.ts';
import type { PreparedRun } from './prepare.ts';
import { probeNewKeys } from './probe-new-keys.ts';
import { readSettings } from './read-settings.ts';
import { awaitRecovery, awaitStart } from './readiness.ts';
import { recordFailovers } from './record-failovers.ts';
import { awaitLastRecovery, exemptionOf, watchRecovery } from './recover.ts';
import { rehearse, reportGaps } from './rehearse.ts';
import { needsSupervision, superviseRestarts } from './restarts.ts';
import { scenarioPhase } from './scenario-phase.ts';
import { detectorsOf, shortenDetectors } from './shorten-detectors.ts';
import { storeExploredPlan, storeResolvedPlan } from './store.ts';

/** Frequent enough to show the changes of role during a fault, without adding much load. */
const STATUS_INTERVAL_MS = 500;
/** Health checks in containers are costly, and a run with points polls whenever it must know. */
const POINT_STATUS_INTERVAL_MS = 10_000;

export async function drive(run: PreparedRun, live: LiveRun): Promise<void> {
  const { signals, failures, recording, attempts } = live;
  if (!(await awaitStart(run, live))) return;
  if (run.dependencies.system.recovery !== undefined) {
    await findMembers(run, live);
    await requireRole(run, live);
    await awaitLeader(run, live);
  }
  const detectors = detectorsOf(run);
  if (detectors !== undefined) await shortenDetectors(run, live, detectors);
  if (run.dependencies.system.advice !== undefined) await readSettings(run, live);
  live.monitor.hasStarted = true;
  live.clients.homes.excludeWitnesses(live.monitor.last);
  if (attempts !== null) await attempts.sample();
  const isRehearsed = await rehearse(run, live);
  if (attempts !== null) await attempts.sample();
  if (!isRehearsed) {
    run.statuses = describeStatuses(live.monitor.last);
    return;
  }
  await probeNewKeys(run, live);
  const rehearsedEvents = recording.recorder.history.length;
  choosePlan(run, live);
  void attempts?.run(signals.watch);
  const { disks } = live.cluster;
  if (disks?.checkpoint !== undefined) await disks.checkpoint();
  const pollsRarely = run.points !== null && run.spec.runtime === 'docker' && !run.spec.script;
  const watching = recording
    .watch(pollsRarely ? POINT_STATUS_INTERVAL_MS : STATUS_INTERVAL_MS, signals.watch)
    .catch((error) => failures.fail(error));
  const judging = live.watchViolations();
  const faults = createController(run, live);
  live.reactions.startFrom(live.topology.view(live.monitor.last));
  live.nodes = watchNodes(run, live);
  hook(live.lateEffects, 'findViolation', () => isKnownInvalid(run, live));
  live.recovery = watchRecovery(run, live, faults);
  live.replicas = watchReplicas(run, live, faults);
  watchTopology(run, live);
  if (run.dependencies.observer.violationSeen) live.bail = new BailWatch(run, live, faults);
  const bailing = live.bail?.watch().catch((error) => failures.fail(error));
  const endWait = run.waits.begin(restartWait(run, live, faults));
  try {
    if (run.points !== null && run.spec.script === null)
      await pointPhase(run, run.points, live, faults);
    else await loadPhases(run, live, faults);
  } finally {
    await healPhase(run, live, faults);
    endWait();
    run.doubts.push(...doubtControl(faults.problems));
    live.faults = faults.records;
    run.exemption = exemptionOf(live, faults);
  }
  // A violation stands, whatever the final reads would show.
  const goesOn = !signals.run.aborted && live.stopped === null;
  if (goesOn) recordFailovers(run, live);
  if (goesOn) reportGaps(run, live, rehearsedEvents);
  // Only a restart shows whether a node that has panicked can start at all.
  const mayRestart = goesOn || (!signals.run.aborted && Boolean(live.bail?.stop));
  if (mayRestart && needsSupervision(live, faults)) {
    run.restart = await superviseRestarts(run, live, faults);
  }
  if (goesOn && live.stopped === null && (await awaitRecovery(run, live))) {
    await finalPhase(run, live);
    if (live.overdue !== null) live.unanswered = await awaitAnswers(run, live);
    if (live.nodes !== null) await checkEachNode(run, live, faults, live.nodes);
    if (live.replicas !== null) await live.replicas.atEnd();
    await confirmWrites(run, live);
    if (run.spec.nodeReads && run.spec.liveness === 'core' && run.nodeReads?.verdict !== 'invalid')
      run.nodeReads = await readFromEachNode(run, live, faults.undamaged());
    if (asksForLiveness(run.spec) && !run.isUnready)
      await awaitRest(live, run.invariants, faults.undamaged());
    if (!signals.work.aborted) run.warnings.push(...wipeWarnings(live, faults, run.finalReads));
    if (!signals.work.aborted && !run.isUnready) await confirmInMemory(run, live);
  }
  run.statuses = describeStatuses(live.monitor.last);
  if (attempts !== null && !signals.run.aborted) await attempts.sample();
  signals.endWatch();
  await Promise.all([watching, judging, bailing]);
  if (!signals.run.aborted) await lookAtFiles(live, run.invariants);
}

/** Keeps the default HTTP faults only if the rehearsal caused requests that they can act on. */
function choosePlan(run: PreparedRun, { attempts, cluster }: LiveRun): void {
  if (run.withoutHttp === null) return;
  const { plan, without } = run.withoutHttp;
  const callees = [...cluster.nodes, ...(run.dependencies.system.stubs ?? [])];
  const hasCalls = linkAttempts(attempts?.samples ?? [], [], []).some(
    ({ from, to, calm }) =>
      calm.requests > 0 && cluster.nodes.includes(from) && callees.includes(to),
  );
  // The user did not request these faults, so rare calls must not make the run inconclusive.
  const optional = (fault: PlannedFault): PlannedFault =>
    without.includes(nemesisNameOf(fault)) ? { ...fault, optional: true } : fault;
  run.plan = hasCalls ? run.plan.map(optional) : plan;
  run.inapplicableNemeses = hasCalls ? [] : without;
  storeResolvedPlan(run);
}

async function loadPhases(run: PreparedRun, live: LiveRun, faults: FaultController): Promise<void> {
  // A shrunk run has faults at points, but takes its operations from a script.
  run.points?.session.beginMain(faults);
  let rest = await (run.scenarios === null
    ? mainPhase(run, live, faults)
    : scenarioPhase(run, live, faults, run.scenarios));
  if (run.points !== null) await run.points.disarm();
  if (live.recovery !== null)
    rest = await awaitLastRecovery(run, live, faults, live.recovery, rest);
  await livenessPhase(run, live, faults, rest);
}

/** Concurrent operations could fail by themselves, so this load is sequential to its end. */
async function pointPhase(
  run: PreparedRun,
  points: PointRun,
  live: LiveRun,
  faults: FaultController,
): Promise<void> {
  run.phases.enter('main', 'one operation at a time', live.cluster.clock);
  await points.drive(live, run.work, faults);
  run.doubts.push(...points.session.doubts);
  run.warnings.push(...points.session.warnings.values());
  storeExploredPlan(run);
}

async function livenessPhase(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  rest: Generator,
): Promise<void> {
  const { spec, dependencies, work, capabilities, random, phases } = run;
  // A round of churn may already have shown a lack of progress.
  if (!asksForLiveness(spec) || live.signals.work.aborted || run.liveness !== null) return;
  // An application has no core that could serve without the rest, so its result is known.
  if (dependencies.system.recovery?.isApplication && live.recovery?.failure) return;
  // A cluster that never served may be misconfigured, which is not a lack of progress.
  if (live.nodes !== null && live.recovery?.hasServed === false) return;
  phases.enter('liveness', 'keeping some nodes healthy; the rest stay faulty', live.cluster.clock);
  run.liveness = await leaveCoreAlone(live, faults, {
    core: coreOf(dependencies.system, spec),
    work,
    rest,
    capabilities,
    random: random.fork('liveness'),
    // A shrunk run must keep the core with which it failed.
    needsClient: live.clients.recordsNodes && spec.script === null,
  });
}

function healPhase(run: PreparedRun, live: LiveRun, faults: FaultController): Promise<void> {
  run.phases.enter('heal', 'healing all faults', live.cluster.clock);
  return faults
    .healAll()
    .then(() => faults.hold({}))
    .catch((error) => live.failures.fail(error));
}
