// The second stage of a run: starts the cluster, drives it, and always stops it.

import { scenarioOf } from '../../../nemeses/index.ts';
import { hostTimestamp } from '../../base/clock.ts';
import { hook } from '../../base/hook.ts';
import type { JsonObject } from '../../base/json.ts';
import { count } from '../../base/text.ts';
import { needsOf } from '../../faults/capabilities.ts';
import { changesNodes } from '../../faults/plan/changes.ts';
import type { Doubt } from '../../results/run.ts';
import type { StartWait } from '../../runtime/lifecycle/start-wait.ts';
import type { RecordMessage } from '../../runtime/observation/message-trace.ts';
import type { RecordOutput } from '../../runtime/observation/process-output.ts';
import type { Cluster, ClusterSpec } from '../../runtime/types.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { nodeNames } from '../../system/node-names.ts';
import { declaredMap } from '../../system/replication.ts';
import { reasonOf } from '../../verdict/reasons.ts';
import { hasRuntimeFailed, wasEngineLost } from '../../verdict/run-facts.ts';
import { assessStalls } from '../../verdict/untested/network.ts';
import { uncheckedAssertions } from '../../verdict/untested/rules.ts';
import { keyPrefixOf } from '../clients/fresh-keys.ts';
import { asksForLiveness } from '../judging/judge.ts';
import { noteShortfall, warn } from '../judging/warnings.ts';
import { LiveRun } from '../live/live-run.ts';
import { openMessageLog } from '../stored/run-files.ts';
import { pointLatest } from '../stored/stored-run.ts';
import { recordClosedFiles } from '../summaries/outside-data.ts';
import { runtimeWait } from '../waits/start-waits.ts';
import { addStartCauses, storeIfVoid } from './conclude.ts';
import { drive } from './drive.ts';
import { recordFailedRehearsal } from './failed-start.ts';
import type { PreparedRun } from './prepare.ts';
import { recordRecovery } from './recover.ts';
import { detectorsOf } from './shorten-detectors.ts';
import { storePlan, storeTest } from './store.ts';

/** Returns the stopped run, with everything that it recorded. `use` gets the started cluster. */
export async function performRun(run: PreparedRun, use: typeof drive = drive): Promise<LiveRun> {
  const { runtime, signal, directory, keepMessages } = run.dependencies;
  const startedAt = hostTimestamp();
  // First of all, so that a run that is killed before its cluster is there can be seen.
  storeTest(run, {}, startedAt);
  storePlan(run);
  let awaited: readonly StartWait[] = [];
  const spec = clusterSpecOf(run, (waits) => {
    awaited = waits;
    const names = waits.map(({ name }) => name).join(', ');
    run.dependencies.observer.activity?.(`starting: waiting for ${names || 'the nodes to serve'}`);
  });
  run.phases.enter(
    'start',
    `${count(nodeNames(run.spec).length, 'node')} of ${spec.system} on ${runtime.name}`,
  );
  const messages = openMessageLog(keepMessages === true ? directory : null, listenerOf(run));
  let started: LiveRun | undefined;
  try {
    const starting = run.points
      ? AbortSignal.any([signal, run.points.session.start.signal])
      : signal;
    const cluster = await run.waits.during(
      runtimeWait(run, () => awaited),
      () => runtime.start({ ...spec, ...messages.recorder }, starting),
    );
    const live = new LiveRun(run, cluster);
    started = live;
    watchPanics(run, live);
    try {
      storeTest(run, factsOf(run, cluster), startedAt);
      run.dependencies.onFacts?.(cluster.facts);
      if (directory !== null) pointLatest(directory);
      await use(run, live);
      const { refusal } = live.failures;
      if (refusal !== null && !run.dependencies.signal.aborted) live.failures.failClient(refusal);
    } catch (error) {
      live.failures.fail(error);
    } finally {
      await stop(run, live);
    }
    const { broken, clientError } = live.failures;
    if (broken !== null) {
      await storeIfVoid(run, live);
      throw broken;
    }
    // A later error waits for the check, because the history may already show a violation.
    if (clientError !== null && run.phases.startsNs.main === undefined) throw clientError;
    return live;
  } catch (error) {
    if (started !== undefined) addStartCauses(run, started, error);
    throw error;
  } finally {
    run.points?.end();
    const failure = messages.close();
    if (failure !== null)
      warn(run, { code: 'not-saved', text: `the message log is incomplete: ${failure}` });
  }
}

function watchPanics({ panics, points }: PreparedRun, live: LiveRun): void {
  if (panics === null) return;
  const { failures, exits } = live;
  hook(
    panics,
    'isSuspended',
    () => hasRuntimeFailed(failures.doubts) || live.refusals.some(({ isOptional }) => !isOptional),
  );
  live.signals.run.addEventListener(
    'abort',
    () => {
      if (wasEngineLost(failures)) panics.noteRuntimeLoss(live.cluster.clock.now());
    },
    { once: true },
  );
  hook(panics, 'causeOf', (node) => {
    if (!failures.hasServed) return 'start';
    const session = points?.session;
    if (session?.mayExit(node)) return session.hasFileFault(node) ? 'disk-error' : 'start';
    return exits.causeOf?.(node) ?? null;
  });
}

/** Undefined if nothing listens, so that the runtime need not trace messages. */
function listenerOf({ dependencies, serviceUse }: PreparedRun): RecordMessage | undefined {
  const { onMessage } = dependencies;
  if (serviceUse === null) return onMessage;
  return (event) => {
    serviceUse.record(event);
    onMessage?.(event);
  };
}

function clusterSpecOf(
  run: PreparedRun,
  onStartWait: NonNullable<ClusterSpec['onStartWait']>,
): ClusterSpec {
  const { spec, dependencies, runId, invariants, spares, versions } = run;
  const { system, directory, watchClients, needs = [], reserve = [] } = dependencies;
  const plan = [...run.plan, ...reserve];
  const nodes = nodeNames(spec);
  const main = declaredMap(system, nodes, spec.options)?.groups[0];
  return {
    runId,
    system: spec.system,
    implementation: detectorsOf(run)?.implementation() ?? system.implementation,
    nodes: [...nodes, ...spares],
    spares,
    // Without an upgrade, nodes start exactly as those of a system that lists no versions.
    versions: versions.length > 1 ? versions : [],
    votersMin: changesNodes(plan) ? system.membership?.minimum : undefined,
    bugs: spec.bugs,
    options: spec.options,
    workload: spec.workload,
    seed: spec.seed,
    directory: directory ?? '',
    needs: needsOf(
      [...plan, ...(run.withoutHttp?.plan ?? [])],
      [
        ...needs,
        ...(run.points?.needs ?? []),
        ...(watchClients ? (['disturb-clients'] as const) : []),
        ...(countsRequests(run) ? (['break-exchanges'] as const) : []),
      ],
    ),
    // Damage must stay within a minority of one group.
    onlyCopies: [
      ...(system.disks?.onlyCopies?.(nodes) ?? []),
      ...nodes.filter((node) => main && !votersOf(main).includes(node)),
    ],
    fileSystem: system.disks?.fileSystem,
    ...invariants.listener,
    startWithinMs: system.recovery?.startWithinMs,
    hookedNodes: [
      ...(system.afterStart ? (system.afterStart.nodes ?? nodes) : []),
      ...(system.formation?.nodes ?? []),
    ],
    mayDelayClockFaults:
      run.scenarios !== null && !plan.some((fault) => scenarioOf(fault)?.trigger),
    gate: run.points?.gate ?? run.scenarios?.gate,
    secrets: dependencies.secrets,
    onAssertion: run.assertions.record,
    onWarning: (warning) => warn(run, recordClosedFiles(run, warning)),
    onStartWait,
    onOutput: outputListenerOf(run),
    saveData: dependencies.saveData,
  };
}

/** A bundled system has none, so that a simulation need not format its log lines. */
function outputListenerOf(run: PreparedRun): RecordOutput | undefined {
  const { panics, resumedCommits, roleLines } = run;
  if (panics === null) return undefined;
  return (node, time, output) => {
    panics.record(node, time, output);
    resumedCommits.record(node, time, output);
    roleLines.record(node, time, output);
  };
}

function factsOf({ dependencies, nonce }: PreparedRun, cluster: Cluster): JsonObject {
  const facts = { ...cluster.facts, ...(nonce !== undefined && { keyPrefix: keyPrefixOf(nonce) }) };
  const { intensity = null } = dependencies;
  return intensity === null ? facts : { ...facts, intensity: { ...intensity } };
}

async function stop(run: PreparedRun, live: LiveRun): Promise<void> {
  run.points?.end();
  run.waits.close();
  run.phases.enter('stop', 'stopping the cluster');
  const early = live.failures.doubts.filter(({ code }) => reasonOf(code).endsRun);
  if (run.panics !== null) hook(run.panics, 'isSuspended', () => true);
  const left = await live.stop();
  for (const text of left) warn(run, { code: 'not-removed', text });
  for (const warning of live.warnings) warn(run, warning);
  const mark = (doubt: Doubt): Doubt =>
    early.some(({ code }) => code === doubt.code) ? { ...doubt, endedRun: true } : doubt;
  run.doubts.push(...live.allDoubts.map(mark));
  if (!wasEngineLost({ doubts: early })) recordStalls(run, live);
  recordRecovery(run, live);
  recordFailedRehearsal(run);
  const { doubts, warning } = run.assertions;
  // A lost engine already explains why the last assertions could not be read.
  if (!wasEngineLost(run)) run.doubts.push(...doubts);
  if (warning !== null) warn(run, uncheckedAssertions(warning));
}

function recordStalls(run: PreparedRun, live: LiveRun): void {
  // The start, which keeps the engine busy, is not checked.
  const firstAt = run.phases.startsNs.main ?? 0;
  const stalls = (live.cluster.remote?.stalls() ?? []).filter(({ to }) => to > firstAt);
  const checksProgress = run.spec.availability !== undefined || asksForLiveness(run.spec);
  noteShortfall(run, assessStalls(stalls, live.faults, checksProgress));
}

/** Whether the relay must count HTTP requests, even if no planned fault needs it. */
function countsRequests({ withoutHttp, dependencies, capabilities }: PreparedRun): boolean {
  const isWanted = withoutHttp !== null || (dependencies.system.stubs ?? []).length > 0;
  return isWanted && capabilities['break-exchanges']?.available === true;
}
