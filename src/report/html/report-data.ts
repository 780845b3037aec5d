// What a report in HTML is made from: a stored run, read and packed. Plain data, so that the page
// is a function of it.

import type { OverTime } from '../../../checkers/checker.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History } from '../../history/types.ts';
import type { LogLevel, LogLine } from '../../results/log-line.ts';
import type { RunResults } from '../../results/run.ts';
import type { Origin } from '../../run/findings/origin.ts';
import type { StoredTest } from '../../run/stored/stored-run.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { ClusterMap } from '../../system/cluster-map.ts';
import type { PlantedBug } from '../../system/system.ts';
import type { RequestLogLine } from '../failure/request-logs.ts';
import type { WitnessContext } from '../failure/witness.ts';
import type { NextStep } from '../next-step.ts';
import type { Span } from '../operations.ts';
import type { OutcomeCounts } from '../overview/nodes.ts';
import type { Overview } from './overview.ts';
import type { WitnessMark } from './witness-marks.ts';

export type { LogLevel, LogLine };

/** What a node said of itself, from this moment on. Without a role where it gave no answer. */
export interface NodeState {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly node: string;
  readonly role: string | null;
  readonly leader: string | null;
  readonly term?: number;
  /** `spare`, `joining`, `leaving` or `removed`; absent for a voting member. */
  readonly membership?: string;
  readonly version?: string;
}

/** A node's operations, in equal intervals that cover the detailed part of the run. */
export interface NodeActivity {
  readonly node: string;
  readonly intervals: readonly OutcomeCounts[];
}

/** A measured clock: the node's wall clock minus the harness's. */
export interface ClockSample {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly node: string;
  readonly offsetMs: number;
}

/** A scenario, or the final reads. */
export interface Phase extends Span {
  readonly name: string;
}

/** A period of a run. */
export interface Strip {
  readonly span: Span;
  readonly phases?: readonly Phase[];
  /** In the order of injection. */
  readonly faults: readonly FaultRecord[];
  readonly nodes: readonly string[];
  readonly states: readonly NodeState[];
  readonly map: ClusterMap | null;
  /** Only those that lie in the span. */
  readonly marks: readonly WitnessMark[];
}

export interface FindingStrips {
  /** In order of time. Empty if they would show neither faults nor roles. */
  readonly strips: readonly Strip[];
  /** How many marks of the witness, and how many faults of these periods, are not drawn. */
  readonly omitted: { readonly marks: number; readonly faults: number };
}

export interface ReportData {
  readonly test: StoredTest;
  /** Null where the harness was ended before it could judge, or where the run still goes on. */
  readonly results: RunResults | null;
  readonly plan: FaultPlan;
  /** Null where nobody has found out where the failure comes from. */
  readonly origin: Origin | null;
  /** The planted bugs that were on, as their system declares them. */
  readonly bugs: readonly PlantedBug[];
  /** The one-line command that does it again. */
  readonly repeat: string;
  readonly next?: readonly NextStep[];
  readonly witness?: WitnessContext;
  /** By the id of the finding. */
  readonly strips?: ReadonlyMap<string, FindingStrips>;
  /** Events of the operations that the anomalies name. */
  readonly history: History;
  /** Names of the nodes, in their order. */
  readonly nodes: readonly string[];
  /** Present for a long run. Samples, logs and tables then cover only its detailed part. */
  readonly overview?: Overview;
  readonly statuses: readonly NodeState[];
  /** Only the nodes that operations name. */
  readonly activity?: readonly NodeActivity[];
  readonly clocks: readonly ClockSample[];
  /** What checkers measured, and the metrics of nodes that moved most. */
  readonly overTime: readonly OverTime[];
  /** All metrics of nodes, to choose from. */
  readonly metrics: readonly OverTime[];
  /** When the first anomaly was complete; null without one. */
  readonly brokeAtNs: number | null;
  readonly logs: readonly LogLine[];
  /** The lines that mention a request of an anomaly, even if `logs` omits them. */
  readonly requestLogs?: readonly RequestLogLine[];
  /** Deflated tables; see `format/`. Messages are null where the run stored none. */
  readonly operations: Uint8Array;
  readonly messages: Uint8Array | null;
  /** When the last event happened: nanoseconds since the start of the run. */
  readonly endNs: number;
  /** Sentences on what was left out of the page, or could not be read, and where it is. */
  readonly leftOut: readonly string[];
}
