// Records a live run: its history, faults, node statuses, clocks and metrics.

import type { Json, JsonObject } from '../../base/json.ts';
import type { LineFileOptions } from '../../base/line-file.ts';
import { ClockLog } from '../../faults/clock-log.ts';
import type { Roster } from '../../faults/roster.ts';
import type { Statuses } from '../../faults/survey.ts';
import { createRecorder, type Recorder } from '../../history/recorder.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import { hasServers } from '../../registry/node-kind.ts';
import type { Doubt } from '../../results/run.ts';
import type { Cluster } from '../../runtime/types.ts';
import { claimsToLead } from '../../system/roles.ts';
import type { NodeStatus } from '../../system/system.ts';
import { type RunDependencies, readsMetrics } from '../dependencies.ts';
import { MetricLog } from '../metrics/metric-log.ts';
import { redactingHistory } from '../secrets/redact-events.ts';
import { RunFiles } from '../stored/run-files.ts';
import { RunFile } from '../stored/stored-run.ts';
import type { RunSpec } from '../types.ts';
import { compactingObservations } from './compact-observations.ts';
import type { Monitor } from './monitor.ts';
import { type Standing, watchStatuses } from './status-watch.ts';

/** How long a node may take to tell its metrics. */
const METRICS_TIMEOUT_MS = 2_000;

export interface RecordingParts {
  readonly spec: RunSpec;
  readonly dependencies: RunDependencies;
  readonly cluster: Cluster;
  readonly monitor: Monitor;
  readonly roster: Roster;
  /** Whether the run uses more than one version. */
  readonly hasVersions: boolean;
  /** Called with every event of the history. */
  readonly onOp: (op: Op) => void;
  /** Called once if a file cannot be written. */
  readonly onRefusal: (doubt: Doubt) => void;
}

export class Recording {
  readonly recorder: Recorder;
  readonly storeFault: (line: Json) => void;
  readonly clocks: ClockLog;
  readonly #parts: RecordingParts;
  readonly #files: RunFiles;
  readonly #storeStatus: (line: Json) => void;
  /** The last stored status of each node, while the statuses are watched. */
  readonly #stored = new Map<NodeId, { readonly key: string; readonly standing: Standing }>();
  /** Null if nothing reads the metrics. */
  readonly #metrics: MetricLog | null;

  constructor(parts: RecordingParts) {
    const { spec, dependencies, cluster, monitor, onOp, onRefusal } = parts;
    this.#parts = parts;
    this.#files = new RunFiles(dependencies.directory, onRefusal, dependencies.secrets);
    // A simulation repeats itself: a killed one loses nothing that cannot be had again.
    const gathering = { gather: spec.runtime === 'sim' };
    const history = this.#files.open(RunFile.history, gathering);
    const recorder = createRecorder(
      cluster.clock,
      redactingHistory(history, dependencies.secrets),
      onOp,
    );
    this.recorder = compactingObservations(recorder, dependencies.workload);
    this.storeFault = this.#files.openJson(RunFile.faults);
    this.#storeStatus = this.#files.openJson(RunFile.status);
    // The hook's answer is compared with the host's clock. The simulator knows the exact offsets.
    const wallClock = spec.runtime === 'sim' ? undefined : dependencies.system.wallClock;
    const askTime = wallClock && ((node: NodeId) => wallClock(monitor.accessTo(node)));
    this.clocks = new ClockLog(cluster, this.#files.openJson(RunFile.clocks), askTime);
    this.#metrics =
      readsMetrics(dependencies) || alwaysProbes(parts) ? this.#openMetrics(gathering) : null;
  }

  #openMetrics(options: LineFileOptions): MetricLog {
    const { dependencies, cluster, monitor } = this.#parts;
    const { observer, system } = dependencies;
    const store = readsMetrics(dependencies)
      ? this.#files.openJson(RunFile.metrics, options)
      : null;
    return new MetricLog(
      cluster,
      async (node) => (await system.metrics?.(monitor.accessTo(node), METRICS_TIMEOUT_MS)) ?? null,
      (line) => {
        if (store === null) return;
        store(line);
        observer.measured?.(line);
      },
    );
  }

  /** Metrics are read whenever the monitor has polled the nodes. */
  polled(statuses: Statuses): void {
    this.#metrics?.polled(statuses);
    for (const [node, status] of statuses) {
      const stored = this.#stored.get(node);
      if (stored !== undefined) this.#storeChange(node, status, stored.standing);
    }
  }

  /** Faults and scenarios also poll the nodes, and so see leaders that last less than an interval. */
  #storeChange(node: NodeId, status: NodeStatus | null, standing: Standing): void {
    const term = status && claimsToLead(status, node) ? status.details['term'] : null;
    const key = JSON.stringify([status?.role, status?.leader, term, standing]);
    if (this.#stored.get(node)?.key === key) return;
    this.#stored.set(node, { key, standing });
    const time = this.#parts.cluster.clock.now();
    this.#storeStatus({ time, node, ...describeStatus(status), ...standing });
  }

  /** Stores every change of a node's status, and all clocks every `intervalMs`, until the signal. */
  async watch(intervalMs: number, signal: AbortSignal): Promise<void> {
    const { dependencies, roster } = this.#parts;
    const readsClocks = dependencies.directory !== null || alwaysProbes(this.#parts);
    const clocks = readsClocks ? this.clocks.watch(intervalMs, signal, roster) : null;
    const onChange = (node: NodeId, status: NodeStatus | null, standing: Standing): void => {
      if (dependencies.directory !== null) this.#storeChange(node, status, standing);
      if (standing.membership !== 'spare') dependencies.observer.nodeStatus?.(node, status);
    };
    await watchStatuses({ ...this.#parts, onChange }, intervalMs, signal);
    this.#stored.clear();
    await clocks;
  }

  close(): void {
    this.recorder.close();
    this.#metrics?.close();
    this.#files.close();
  }
}

/**
 * A request for the metrics or the time of a simulated server affects the run. It is sent even if
 * the answer is not stored, so that a seed has one history in a search and in a replay.
 */
function alwaysProbes({ spec, dependencies }: RecordingParts): boolean {
  return spec.runtime === 'sim' && hasServers(dependencies.system);
}

function describeStatus(status: NodeStatus | null): JsonObject {
  if (status === null) return { role: null, leader: null, details: null };
  return { role: status.role, leader: status.leader, details: status.details };
}

/** The last status of every node, as it is stored. */
export function describeStatuses(
  statuses: ReadonlyMap<NodeId, NodeStatus | null>,
): Record<NodeId, JsonObject | null> {
  return Object.fromEntries(
    [...statuses].map(([node, status]) => [node, status === null ? null : describeStatus(status)]),
  );
}
