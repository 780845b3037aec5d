// Executes one planned run on its runtime, for commands, campaigns, sweeps and the library.

import { InterruptedError, messageOf } from '../base/errors.ts';
import { packageVersion } from '../base/package-root.ts';
import type { NodeId } from '../node/types.ts';
import type { RunDependencies } from '../run/dependencies.ts';
import type { Snapshot } from '../run/first-start.ts';
import { serveMetrics } from '../run/metrics/endpoint.ts';
import type { MetricLine } from '../run/metrics/metric-log.ts';
import { partsOf } from '../run/parts.ts';
import { runTest } from '../run/run.ts';
import { cleanUpFailedStart } from '../run/stored/stored-run.ts';
import type { RunObserver, RunOutcome, RunSpec } from '../run/types.ts';
import type { RecordMessage } from '../runtime/observation/message-trace.ts';
import type { Runtime } from '../runtime/types.ts';
import { simulateAndConfirm } from '../search/confirm.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import type { PlannedRun } from '../spec/make-spec.ts';

export interface Execution {
  readonly chosen: Pick<Chosen, 'registry' | 'system' | 'workload'> & {
    readonly request: Partial<Chosen['request']>;
  };
  readonly planned: Pick<PlannedRun, 'spec' | 'nemeses'>;
  readonly runtime: Runtime;
  /** An existing directory for this run alone. It is removed if the run is refused. */
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Called for every message, if the runtime carries the messages. */
  readonly onMessage?: RecordMessage | undefined;
  /** The cluster starts from these volumes, so the run has no first start. */
  readonly snapshot?: Snapshot | undefined;
  readonly reserve?: RunDependencies['reserve'];
}

/** For a spec that is already complete, such as a campaign's cell or a stored run. */
export function executionOf(
  spec: RunSpec,
  registry: Chosen['registry'],
  request: Execution['chosen']['request'] = {},
): Pick<Execution, 'chosen' | 'planned'> {
  const { system, workload, nemeses } = partsOf(spec, registry);
  return { chosen: { request, registry, system, workload }, planned: { spec, nemeses } };
}

/** Rejects like `runTest`. */
export async function executeRun(
  { chosen, planned, runtime, directory, signal, onMessage, snapshot, reserve = [] }: Execution,
  observer: RunObserver = {},
): Promise<RunOutcome> {
  const { request, registry, system, workload } = chosen;
  const { spec, nemeses } = planned;
  const latest = new Map<NodeId, MetricLine>();
  const common = {
    directory,
    signal,
    observer: { ...observer, measured: (line: MetricLine) => void latest.set(line.node, line) },
    keepMessages: request.messages ?? false,
    readMetrics: request.metrics ?? true,
    watchClients: request.watchClients ?? false,
    ...(onMessage === undefined ? {} : { onMessage }),
  };
  let closeEndpoint: (() => void) | undefined;
  try {
    if (request.metricsPort !== undefined) {
      closeEndpoint = await serveMetrics(request.metricsPort, () => latest.values());
    }
    if (spec.runtime === 'sim') return await simulateAndConfirm(spec, { ...common, registry });
    return await runTest(spec, {
      ...common,
      keepData: request.keepData ?? false,
      runtime: snapshot === undefined ? runtime : startingFrom(snapshot, runtime),
      system,
      workload,
      nemeses,
      reserve,
      version: packageVersion(),
    });
  } catch (error) {
    throw failedExecution(error, { directory, signal });
  } finally {
    closeEndpoint?.();
  }
}

/** A run with a wipe performs its own first start, because a wipe restores the initial volumes. */
export function startingFrom(snapshot: Snapshot, runtime: Runtime): Runtime {
  return {
    ...runtime,
    start: (spec, signal) =>
      runtime.start(spec.needs?.includes('wipe-disks') ? spec : { ...spec, snapshot }, signal),
  };
}

/** Removes the directory of a refused run, and returns the error to throw. */
export function failedExecution(
  error: unknown,
  { directory, signal }: Pick<Execution, 'directory' | 'signal'>,
): unknown {
  cleanUpFailedStart(directory);
  // An error caused by the teardown after an interruption is not a failure of its own.
  if (!signal.aborted || error instanceof InterruptedError) return error;
  return new InterruptedError({ message: `interrupted: ${messageOf(error)}`, cause: error });
}
