// Fills in a sweep's settings, refuses what is impossible, and creates or reopens its directory.

import { resolve } from 'node:path';
import { usesFootprints } from '../../checkers/footprints/reading.ts';
import { CapabilityError } from '../base/errors.ts';
import { randomSeed } from '../base/random.ts';
import { missingFor } from '../faults/capabilities.ts';
import { executeRun } from '../launch/execute.ts';
import { canSnapshot, prepareSnapshot } from '../launch/snapshot.ts';
import { hasServers, nodeKindOf } from '../registry/node-kind.ts';
import { type ClusterMeter, createMeter } from '../run/capacity/cluster-meter.ts';
import { HostLoad } from '../run/capacity/host-load.ts';
import { affordableJobs, committingJobs } from '../run/capacity/jobs.ts';
import type { PointSelection } from '../run/points/types.ts';
import type { Capabilities, Runtime, RuntimeName } from '../runtime/types.ts';
import type { Software } from '../software/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { gateWorkloadsOf } from '../spec/gate-workloads.ts';
import { makeSpec, type PlannedRun, settingNotes } from '../spec/make-spec.ts';
import { refuseImpossibleClaims } from '../spec/refuse-claims.ts';
import { requireVariables } from '../system/variables.ts';
import { isLackOfFuse } from '../verdict/untested/points.ts';
import {
  chooseKinds,
  hasAtomicAction,
  mayMount,
  type SweptKinds,
  withStepLevels,
} from './choose-kinds.ts';
import { checkOnly, splitOnly } from './events/only-scenarios.ts';
import type { SweepRequest } from './request.ts';
import { isScenarioLevel, resumedLevels } from './required-levels.ts';
import { openSweep, requireSameSettings, requireSameWorkloads } from './stored/resume.ts';
import { readSweep } from './stored/stored-sweep.ts';
import type { SweepObserver, SweepResults } from './types.ts';
import type { PlannedWorkload, WithWorkloads } from './workloads.ts';

export interface PlannedSweep
  extends SweptKinds,
    Pick<WithWorkloads, 'workloads'>,
    Pick<SweepRequest, 'chosen' | 'runtime' | 'signal' | 'untested' | 'skipped' | 'policy'> {
  readonly execute: typeof executeRun;
  /** Absent if this system cannot start from a snapshot. */
  readonly prepare?: typeof prepareSnapshot | undefined;
  readonly isApplication: boolean;
  readonly hasFootprints: boolean;
  /** What all of its runs have in common. */
  readonly planned: PlannedRun;
  readonly directory: string;
  readonly selection: PointSelection;
  readonly timeLimitMs: number;
  readonly jobs: number;
  /** If set, its measurement of the first cluster replaces `jobs`. */
  readonly meter?: ClusterMeter | undefined;
  /** Set for real clusters. With `meter`, the jobs also follow it. */
  readonly load?: HostLoad | undefined;
  readonly bail: boolean;
  readonly fingerprint: string;
  /** The record at the start. `SweptSoftware` has the current one. */
  readonly software: Software | undefined;
  readonly acceptChanges?: boolean | undefined;
  /** Set if the sweep is resumed. */
  readonly stored: SweepResults | null;
}

/** Ten minutes: a default that fits into a CI job. `--resume` continues an unfinished sweep. */
export const TIME_LIMIT_MS = 600_000;
/** This level ends with its last scenario, so its limit can be generous. It fits into the timeout of the CI recipes. */
const SCENARIOS_LIMIT_MS = 1_800_000;
/** Namespaces run one at a time, where the same gate would use about three clusters of containers. */
const POD_SCENARIOS_LIMIT_MS = 3 * SCENARIOS_LIMIT_MS;

export async function planSweep(
  request: SweepRequest,
  observer: SweepObserver = {},
): Promise<PlannedSweep> {
  const { runtime, settings, signal } = request;
  const { system } = request.chosen;
  requireVariables(system.variables?.());
  const earlier =
    settings.resume === undefined
      ? null
      : { directory: settings.resume, results: readSweep(settings.resume) };
  const stored = earlier?.results ?? null;
  const { points, shard } = stored?.selection ?? settings;
  const named = stored ? stored.selection.only : settings.only && splitOnly(settings.only);
  const isApplication = system.recovery?.isApplication === true;
  const levels = stored ? resumedLevels(stored, settings.levels, isApplication) : settings.levels;
  const nodeKind = nodeKindOf(system, request.chosen);
  const assumed = await runtime.capabilities(nodeKind);
  const seed = stored?.seed ?? request.chosen.request.seed ?? randomSeed();
  // The default workload identifies the sweep, because a gate can be resumed with `core`.
  const usual = planWorkload(request.chosen, runtime, seed);
  if (earlier !== null) requireSameSettings(request, usual.planned.spec, earlier);
  const usesList = isScenarioLevel({ levels }) && (stored === null || 'workloads' in stored);
  const listed = usesList ? gateWorkloadsOf(request.chosen) : [];
  if (earlier !== null && usesList) requireSameWorkloads(listed, earlier);
  const workloads = listed.map((each) => planWorkload(each, runtime, seed));
  const [{ chosen, planned } = usual] = workloads;
  const usesFuse = hasServers(system) && runtime.tryMount !== undefined;
  const choose = (capabilities: Capabilities): SweptKinds =>
    chooseKinds({
      chosen,
      spec: planned.spec,
      capabilities,
      noFuse: usesFuse ? missingFor('file-faults', capabilities) : null,
      stored,
      selection: { points, only: named, levels },
      namedLevels: settings.levels,
    });
  const wanted = choose(assumed);
  if (stored === null && wanted.events) refuseImpossibleClaims(chosen, planned.spec);
  const { kinds, events, unavailable, cutsPower, impossibleKinds, resumeRefusal, notes } =
    usesFuse && mayMount(wanted) && (await refusesMount(runtime))
      ? choose(await runtime.capabilities(nodeKind))
      : wanted;
  const scope = { system, spec: planned.spec, levels, events };
  const only = stored === null && named ? checkOnly(named, scope) : named;
  const opened = await openSweep(request, usual.planned.spec, earlier, (text) =>
    observer.warning?.(text),
  );
  for (const text of opened.notes) observer.warning?.(text);
  if ('successor' in opened)
    return planSweep({ ...request, settings: { ...settings, resume: opened.successor } }, observer);
  if (opened.stored !== null && resumeRefusal) throw resumeRefusal;
  for (const text of events?.notes ?? []) observer.warning?.(text);
  for (const { text } of unavailable?.filter(isLackOfFuse) ?? []) observer.warning?.(text);
  // The capacity of a Kubernetes cluster is unknown, and others may share it.
  const jobs =
    runtime.name === 'sim' ? 1 : (settings.jobs ?? (runtime.name === 'kubernetes' ? 1 : undefined));
  const derivesJobs = events !== undefined && jobs === undefined;
  return {
    ...{ chosen, runtime, signal, planned, kinds, events, unavailable, cutsPower, isApplication },
    ...(workloads.length > 0 && { workloads }),
    ...opened,
    impossibleKinds,
    prepare: snapshotSource(request, planned),
    execute: executeRun,
    hasFootprints: usesFootprints(system, chosen.workload),
    // A sweep that starts again does not record its command again.
    untested: request.untested ?? stored?.footprints?.untested,
    skipped: request.skipped ?? stored?.footprints?.skipped,
    directory: resolve(opened.directory),
    selection: {
      points: points?.filter((kind) => (kind === 'events' ? events : kinds.includes(kind))),
      only,
      shard,
      levels: withStepLevels(levels, { kinds, events }),
    },
    notes: [
      ...planned.notes,
      ...workloads.flatMap((each) => each.planned.notes),
      ...notes,
      ...opened.notes,
    ],
    timeLimitMs:
      settings.timeLimitMs ?? defaultLimitMs(String(levels) === 'scenarios', runtime.name),
    meter: derivesJobs ? createMeter(runtime) : undefined,
    load: events !== undefined && runtime.name !== 'sim' ? new HostLoad() : undefined,
    jobs: jobs ?? defaultJobs(chosen, planned, events),
    policy: request.policy,
    acceptChanges: settings.acceptChanges,
    bail: settings.bail === true,
  };
}

/** Rejects if the trial fails for another reason, such as a timeout. */
async function refusesMount(runtime: Runtime): Promise<boolean> {
  try {
    await runtime.tryMount?.('mount');
    return false;
  } catch (error) {
    if (error instanceof CapabilityError) return true;
    throw error;
  }
}

function defaultJobs(
  { workload }: Chosen,
  { spec }: PlannedRun,
  events: SweptKinds['events'],
): number {
  return events === undefined && hasAtomicAction(workload)
    ? committingJobs(spec.nodes)
    : affordableJobs(Boolean(events), spec.nodes);
}

function snapshotSource(
  { chosen, runtime, snapshot }: SweepRequest,
  planned: PlannedRun,
): PlannedSweep['prepare'] {
  if (snapshot !== undefined) return () => Promise.resolve(snapshot);
  return canSnapshot({ chosen, planned, runtime }) ? prepareSnapshot : undefined;
}

function planWorkload(chosen: Chosen, runtime: Runtime, seed: number): PlannedWorkload {
  return {
    chosen: { ...chosen, request: { ...chosen.request, metrics: chosen.request.metrics ?? false } },
    planned: baseRun(chosen, runtime, seed),
  };
}

function baseRun(chosen: Chosen, { name }: Runtime, seed: number): PlannedRun {
  const request = { ...chosen.request, bail: undefined, seed };
  const planned = makeSpec(
    { ...chosen, request, nemeses: [] },
    { runtime: name, capabilities: null, seed },
  );
  // A held call needs a second client.
  const concurrency = Math.max(2, planned.spec.concurrency);
  // A sweep causes outages on purpose, so its share of failed operations has no meaning.
  const { availability: _availability, ...kept } = planned.spec;
  const spec = {
    ...kept,
    concurrency,
    plan: [],
    timeLimitMs: 0,
    liveness: 'none' as const,
  };
  return { ...planned, spec, notes: [...planned.notes, ...settingNotes(chosen.system, spec)] };
}

function defaultLimitMs(isGate: boolean, runtime: RuntimeName): number {
  if (!isGate) return TIME_LIMIT_MS;
  return runtime === 'kubernetes' ? POD_SCENARIOS_LIMIT_MS : SCENARIOS_LIMIT_MS;
}
