// One run of `ordeal run`, or of a command that makes many: its plan, and the run itself.

import { rmSync } from 'node:fs';
import type { Checker } from '../../../checkers/checker.ts';
import { workloads } from '../../../workloads/index.ts';
import type { Workload } from '../../../workloads/workload.ts';
import { InterruptedError, messageOf, UsageError } from '../../base/errors.ts';
import { createRandom } from '../../base/random.ts';
import { checkCapabilities } from '../../faults/capabilities.ts';
import { regularPlan } from '../../faults/plan/regular-plan.ts';
import type { NodeId } from '../../node/types.ts';
import { serveMetrics } from '../../run/metrics/endpoint.ts';
import type { MetricLine } from '../../run/metrics/metric-log.ts';
import { runTest } from '../../run/run.ts';
import { hasBegun } from '../../run/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import { onlineCheckers } from '../../run/violation-watch.ts';
import type { ChosenRuntime } from '../../runtime/choose-runtime.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { RecordMessage } from '../../runtime/message-trace.ts';
import { simulate } from '../../search/simulate.ts';
import { nodeNames } from '../../system/node-names.ts';
import { readPlanFile } from '../given/plan-file.ts';
import type { Output } from '../output.ts';
import type { RunOptions } from './options.ts';
import { storeReport } from './report.ts';
import { type Chosen, makeSpec, type PlannedRun } from './spec.ts';
import { startRunView } from './view.ts';

/** Throws where the runtime cannot do what the plan asks. */
export async function planRun(
  chosen: Chosen,
  options: RunOptions,
  { runtime }: ChosenRuntime,
  seed: number,
): Promise<PlannedRun> {
  if (options.stopOnViolation) refuseWithoutOnline(chosen.workload);
  if (options.metricsPort !== null && options.metrics === 'off') {
    throw new UsageError({
      message: '--metrics-port: there is nothing to tell with --metrics off',
    });
  }
  const planned = makeSpec(chosen, options, {
    runtime: runtime.name,
    capabilities: await runtime.capabilities(chosen.system.implementation),
    plan: null,
    drawSeed: () => seed,
  });
  const { plan } = planned.spec;
  const isRegular = options.nemesisInterval !== null && plan === null && options.plan === null;
  const given = isRegular ? regular(chosen, planned, options) : plan;
  const faults =
    options.plan === null
      ? given
      : readPlanFile(options.plan, { ...planned.spec, system: chosen.system });
  if (faults === null) return planned;
  const source = isRegular ? null : (options.plan ?? `finding ${chosen.finding?.name}`);
  const capabilities = await runtime.capabilities(chosen.system.implementation);
  checkCapabilities(faults, capabilities, runtime.name, source);
  return { ...planned, spec: { ...planned.spec, plan: faults } };
}

/** Faults at the interval that was asked for. */
function regular(
  { system }: Chosen,
  { spec, nemeses }: PlannedRun,
  { nemesisInterval }: RunOptions,
): FaultPlan {
  return regularPlan({
    random: createRandom(spec.seed).fork('nemesis'),
    nodes: nodeNames(spec),
    ...{ nemeses, timeLimitMs: spec.timeLimitMs, intervalMs: nemesisInterval ?? 0 },
    ...(system.disks === undefined ? {} : { tolerance: system.disks }),
  });
}

function refuseWithoutOnline(workload: Workload): void {
  if (onlineCheckers(checkersOf(workload)).length > 0) return;
  const able = workloads.filter((each) => onlineCheckers(checkersOf(each)).length > 0);
  throw new UsageError({
    message: `--stop-on-violation: no checker of workload ${workload.name} can judge while a run goes on`,
    hint: `the workloads that can be judged so: ${able.map(({ name }) => name).join(', ')}`,
  });
}

function checkersOf(workload: Workload): readonly Checker[] {
  const random = createRandom(0);
  const least = { concurrency: 1, keys: 1, operationsPerKeyMax: 1, systemOptions: {} };
  return workload.create({ random, ...least }).checkers;
}

export interface Performance {
  readonly output: Output;
  readonly version: string;
  readonly chosen: Chosen;
  readonly planned: PlannedRun;
  readonly runtime: ChosenRuntime;
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly keepMessages: boolean;
  /** Whether nodes are asked what they count and measure; absent: they are. */
  readonly readMetrics?: boolean;
  /** See `RunDependencies`. */
  readonly watchClients?: boolean;
  /** Where Prometheus is told; null or absent: nowhere. */
  readonly metricsPort?: number | null;
  /** Told of every message, where the runtime carries them. */
  readonly onMessage?: RecordMessage;
}

/** Stores the run in its folder, with a report. Rejects like `runTest`. */
export async function performRun(parts: Performance): Promise<RunOutcome> {
  const { output, version, chosen, planned, runtime, directory, signal, keepMessages } = parts;
  const { metricsPort = null, readMetrics = true, watchClients = false } = parts;
  const latest = new Map<NodeId, MetricLine>();
  const closeEndpoint =
    metricsPort === null ? null : await serveMetrics(metricsPort, () => latest.values());
  const view = startRunView(output, planned.spec);
  const observer = {
    ...view.observer,
    measured: (line: MetricLine) => void latest.set(line.node, line),
  };
  try {
    if (planned.spec.runtime === 'sim') {
      return await simulate(planned.spec, {
        registry: chosen.registry,
        ...{ directory, observer, signal, keepMessages, readMetrics },
      });
    }
    return await runTest(planned.spec, {
      runtime: runtime.runtime,
      system: chosen.system,
      workload: chosen.workload,
      nemeses: planned.nemeses,
      directory,
      observer,
      signal,
      version,
      keepMessages,
      readMetrics,
      watchClients,
      ...(parts.onMessage === undefined ? {} : { onMessage: parts.onMessage }),
    });
  } catch (error) {
    // Refused before anything was started: there is nothing to keep.
    if (!hasBegun(directory)) rmSync(directory, { recursive: true, force: true });
    // What breaks because it is being torn down is not a failure of its own.
    if (!signal.aborted || error instanceof InterruptedError) throw error;
    throw new InterruptedError({ message: `interrupted: ${messageOf(error)}`, cause: error });
  } finally {
    closeEndpoint?.();
    view.close();
    storeReport(output, directory);
  }
}
