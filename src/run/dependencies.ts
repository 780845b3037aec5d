// What a run is handed: everything that its spec only names, and where its results go.

import type { Workload } from '../../workloads/workload.ts';
import type { JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { Secrets } from '../base/secrets/secrets.ts';
import type { FaultIntensity } from '../faults/plan/intensity.ts';
import type { Need, Nemesis } from '../faults/vocabulary/nemesis.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { SaveData } from '../runtime/observation/data-files.ts';
import type { RecordMessage } from '../runtime/observation/message-trace.ts';
import type { Runtime } from '../runtime/types.ts';
import type { System } from '../system/system.ts';
import type { RunObserver } from './types.ts';

/** What a run needs besides its spec. */
export interface RunDependencies {
  readonly runtime: Runtime;
  readonly system: System;
  readonly workload: Workload;
  /** In the order of `spec.nemesis`. */
  readonly nemeses: readonly Nemesis[];
  /** Where clients and the liveness phase draw from; absent: from the seed's own streams. */
  readonly random?: Random;
  /** How hard the faults are that are drawn; absent or null: as hard as usual. */
  readonly intensity?: FaultIntensity | null;
  /** An existing folder of its own, or null to keep nothing (searching many seeds). */
  readonly directory: string | null;
  readonly observer: RunObserver;
  /** Ends the run early: it heals, stops, keeps what there is, and throws an `InterruptedError`. */
  readonly signal: AbortSignal;
  /** Set by `withSecrets`. */
  readonly secrets?: Secrets;
  /** Ordeal's version. */
  readonly version: string;
  /**
   * Stores every message in the run's `messages.jsonl`, where the runtime carries the messages.
   * Needs a folder.
   */
  readonly keepMessages?: boolean;
  /** Keeps the nodes' data in the run's folder, unless the run is valid. Not in simulation. */
  readonly keepData?: boolean;
  /** Set by `runTest` for `keepData`. */
  readonly saveData?: SaveData | undefined;
  /** Whether nodes are asked what they count and measure; absent: they are. */
  readonly readMetrics?: boolean;
  /** Whether operations are tallied, which no verdict depends on; absent: they are. */
  readonly tally?: boolean;
  /** Clients of servers go through forwarders also where no fault needs them. */
  readonly watchClients?: boolean;
  /** Abilities to prepare for faults that are not in the plan. */
  readonly needs?: readonly Need[];
  /** The cluster is also set up for these scenarios, which the observer may add to the plan. */
  readonly reserve?: FaultPlan;
  /** Told of every message, in order. */
  readonly onMessage?: RecordMessage;
  /** Called with the cluster's facts, once it has started. */
  readonly onFacts?: ((facts: JsonObject) => void) | undefined;
}

/** Whether anybody is told what nodes count and measure. */
export function readsMetrics({
  directory,
  observer,
  readMetrics = true,
}: Pick<RunDependencies, 'directory' | 'observer' | 'readMetrics'>): boolean {
  return readMetrics && (directory !== null || observer.measured !== undefined);
}
