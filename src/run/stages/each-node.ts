// The per-node checks of a user's cluster: who must answer, and the final reads on each node.

import { checkNodeReads, type NodeRead } from '../../../checkers/node-reads.ts';
import { finalProgress } from '../../../workloads/final-reads.ts';
import { isBuiltIn } from '../../../workloads/index.ts';
import type { FaultController } from '../../faults/controller.ts';
import { onThreads } from '../../generator/on-threads.ts';
import type { OpTemplate } from '../../generator/template.ts';
import { eventsBetween, positionAt } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import { changesState } from '../../history/writes.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeFinalReads } from '../../results/run.ts';
import { nodeNames } from '../../system/node-names.ts';
import { leadersIn } from '../../system/roles.ts';
import { excuseOf } from '../../verdict/excuse.ts';
import {
  missedLastWrites,
  neverServed,
  nodesBehind,
  spareWithoutClient,
  tooFewClients,
} from '../../verdict/untested/nodes.ts';
import { stallExcuse } from '../judging/tunnel-stalls.ts';
import type { LiveRun } from '../live/live-run.ts';
import { statusesOf } from '../live/monitor.ts';
import { awaitAgreement } from '../nodes/catch-up.ts';
import { NodeBaseline } from '../nodes/node-baseline.ts';
import { isReferral } from '../nodes/refusals.ts';
import { fromMostBehind, type Replica, ReplicaReads } from '../nodes/replica-reads.ts';
import { wipedMembers } from '../nodes/wiped-nodes.ts';
import { errorOf } from '../recovery/service.ts';
import type { PreparedRun } from './prepare.ts';
import { isGuaranteed, obligedNodes } from './recover.ts';

/** Null unless a user's cluster runs under concurrent load, with a client on each node. */
export function watchNodes(run: PreparedRun, live: LiveRun): NodeBaseline | null {
  const { spec, work, points } = run;
  const { system, workload } = run.dependencies;
  const { clients, reactions, cluster } = live;
  if (system.recovery === undefined || work.probes !== undefined || points !== null) return null;
  if (workload.needsNoClient || spec.likeMaelstrom || spec.rate === 0) return null;
  if (system.recovery.isApplication && reactions.leadership.lastElected === null) return null;
  if (clients.renewal.clientNodes.length < 2) return null;
  return new NodeBaseline(workload.operations, {
    names: cluster.nodes,
    clientNodes: () => clients.renewal.clientNodes,
    hasOneLeader: () =>
      leadersIn(statusesOf(clients.renewal.clientNodes, live.monitor.last)).length === 1,
    topology: () => (live.topology.hasShards ? 'sharded' : live.topology.found?.kind),
  });
}

/** Call it after the workload's final phase. */
export async function checkEachNode(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  baseline: NodeBaseline,
): Promise<void> {
  const gap = tooFewClients(run.spec.concurrency, live.clients.renewal.clientNodes.length);
  if (gap !== null) {
    run.warnings.push(gap);
    return;
  }
  warnOfUnusedSpares(run, live);
  const obliged = obligedNodes(run, live, faults);
  const requests = finalRequests(run, live);
  if (requests.length > 0) await readReplicas(run, live, baseline, requests, faults);
  await finishOnNodes(
    run,
    live,
    obliged.filter((node) => baseline.answers.read.mustServe(node)),
  );
  if (live.signals.work.aborted) return;
  for (const node of obliged) {
    const error = baseline.unexplainedError(node);
    if (error !== null)
      run.doubts.push(neverServed(node, baseline.accessOf(error), errorOf(error)));
  }
}

function warnOfUnusedSpares({ spec, warnings }: PreparedRun, live: LiveRun): void {
  const { map, target } = live.topology;
  if (map.gateways.length > 0) return;
  const known = [...nodeNames(spec), ...live.clients.renewal.clientNodes];
  for (const node of live.roster.members) {
    if (known.includes(node) || (map.isDeclared && !target.nodes.includes(node))) continue;
    warnings.push(spareWithoutClient(node));
  }
}

async function finishOnNodes(
  run: PreparedRun,
  live: LiveRun,
  nodes: readonly NodeId[],
): Promise<void> {
  const { clients, signals } = live;
  const { work, recoverWithinMs: limitMs } = run;
  if (work.finalOnNode === undefined) return;
  for (const node of nodes) {
    const { generator, isComplete } = work.finalOnNode();
    await clients.interpret(onThreads(clients.threadsOn(node), generator), limitMs);
    if (!isComplete() && !signals.work.aborted) run.doubts.push(missedLastWrites(node));
  }
}

/** The final reads that succeeded. None if the workload drains a queue, or reads on every client. */
function finalRequests(run: PreparedRun, live: LiveRun): readonly OpTemplate[] {
  const { workload } = run.dependencies;
  const { history } = live.recording.recorder;
  const { final: from } = run.phases.startsNs;
  if (run.work.final === null || from === undefined) return [];
  if (isBuiltIn(workload) && finalProgress(run.work.final()) === null) return [];
  const open = new Map<Op['process'], OpTemplate>();
  const requests = new Map<string, OpTemplate>();
  for (const op of eventsBetween(history, positionAt(history, from))) {
    if (op.type === 'invoke' && changesState(op, workload.operations)) return [];
    if (op.type === 'invoke') open.set(op.process, op);
    const request = op.type === 'ok' ? open.get(op.process) : undefined;
    if (request) requests.set(JSON.stringify([request.f, request.key, request.value]), request);
  }
  return [...requests.values()];
}

async function readReplicas(
  run: PreparedRun,
  live: LiveRun,
  baseline: NodeBaseline,
  requests: readonly OpTemplate[],
  faults: FaultController,
): Promise<void> {
  const { clients, cluster, recovery, exits, signals } = live;
  const { recoverWithinMs: limitMs, spec } = run;
  const from = cluster.clock.now();
  run.nodeReadsNs = from;
  // The holders of locks keep their clients through a membership change.
  const nodes = clients.renewal.clientNodes.filter((node) => clients.threadsOn(node).length > 0);
  const reads = new ReplicaReads(requests, nodes, (node, op) => baseline.isHealthyError(node, op));
  // The run has then reported the outage, and waited for it if that could help.
  const isDown = Boolean(recovery?.failure) || exits.hasAbandonedNode || run.isUnready;
  // A wiped node need not return. If it does, it must have the data.
  const obliged = obligedNodes(run, live, faults);
  const expected = [...obliged, ...wipedMembers(live, faults)];
  const isAwaited = (node: NodeId): boolean =>
    !isDown && expected.includes(node) && !faults.isBeyondRepair(node);
  const isRealTime = spec.runtime !== 'sim';
  const settings = { limitMs, isRealTime, isAwaited };
  let starvation = await awaitAgreement(live, reads, settings);
  let copies = reads;
  if (
    reads.disputed.length === 0 &&
    [...reads.replicas.values()].some(({ isRouted }) => isRouted)
  ) {
    const answering = expected.filter((node) => reads.unanswered(node).length === 0);
    copies = new ReplicaReads(requests, answering, (_, error) => isReferral(error, 'read'));
    const mayAllLag = run.dependencies.system.copies?.read?.includes(spec.workload) === true;
    let hasConflict = false;
    const findConflict = async (): Promise<boolean> => {
      const isKnown = live.bail?.ending.aborted && live.replicas?.result?.verdict === 'invalid';
      hasConflict = isKnown || (await live.replicas?.findConflict()) === true;
      return hasConflict;
    };
    starvation ??= await awaitAgreement(live, copies, {
      ...settings,
      onHome: true,
      mayAllLag,
      findConflict,
    });
    // The other copies have then not had their time to catch up.
    if (hasConflict) return;
  }
  if (signals.work.aborted) return;
  const stall = stallExcuse(cluster.remote?.stalls() ?? [], { from, to: cluster.clock.now() });
  const excuse = excuseOf(starvation, stall ?? run.exemption);
  const behind = copies.disputed.map((read) => fromMostBehind(read)[0] as NodeId);
  const isCustomWorkload = !isBuiltIn(run.dependencies.workload);
  const { doubts, warnings } = nodesBehind({ behind, limitMs, excuse, isCustomWorkload });
  run.doubts.push(...doubts);
  run.warnings.push(...warnings);
  const results: NodeRead[] = [];
  run.finalReads = {};
  for (const [node, replica] of reads.replicas) {
    const error = reads.errorOf(node) ?? copies.errorOf(node);
    const copy = copies.replicas.get(node);
    run.finalReads[node] = outcomeOf(copy?.served ? copy : replica, error, behind.includes(node));
    if (error === null || isDown || !obliged.includes(node)) continue;
    // The run has no baseline for the reads of a copy.
    const isOutage = reads.errorOf(node) !== null && baseline.isOutage(node, error);
    const isCertain = isGuaranteed(run) && (stall ?? run.exemption) === null && isOutage;
    if (isCertain && !run.dependencies.observer.repeatsRecovery?.()) run.overload ??= starvation;
    results.push({ node, request: error.f, error: errorOf(error), time: error.time, isCertain });
  }
  if (results.length > 0) run.nodeReads ??= checkNodeReads(results, limitMs);
}

function outcomeOf(
  { served, refusal }: Replica,
  error: Op | null,
  isBehind: boolean,
): NodeFinalReads {
  if (error !== null) return { outcome: 'failed', error: errorOf(error) };
  if (isBehind) return { outcome: 'behind' };
  return served === 0 && refusal !== null
    ? { outcome: 'refused', error: refusal }
    : { outcome: 'served' };
}
