// One test: what it is made of (`RunSpec`), what it tells while it goes on (`RunObserver`), what
// comes of it (`RunOutcome`). Everything here is plain data, stored in `test.json` and
// `results.json`.

import type { CheckResult, Verdict } from '../../checkers/checker.ts';
import type { LivenessAttempt } from '../../checkers/liveness.ts';
import type { LoadShape } from '../../workloads/load-shape.ts';
import type { WorkloadSettings } from '../../workloads/workload.ts';
import type { JsonObject } from '../base/json.ts';
import type { ScenarioRecord } from '../faults/vocabulary/scenario.ts';
import type { Script } from '../generator/script.ts';
import type { Op } from '../history/types.ts';
import type { NodeId } from '../node/types.ts';
import type { Evidence, FaultPlan, Hit, PlannedFault, ResolvedFault } from '../runtime/faults.ts';
import type { GivenProgram } from '../runtime/implementation.ts';
import type { MessageFate } from '../runtime/observation/message-trace.ts';
import type { SimProfile } from '../runtime/sim/profile.ts';
import type { NodeExit, RuntimeName, RuntimeWarning } from '../runtime/types.ts';
import type { LiveAdvice } from '../system/advice.ts';
import type { ClusterMap } from '../system/cluster-map.ts';
import type { CheckedGuarantee, NodeStatus } from '../system/system.ts';
import type { Topology } from '../system/topology.ts';
import type { Zones } from '../system/zones.ts';
import type { MetricLine } from './metrics/metric-log.ts';
import type { Exploration, Explored } from './points/types.ts';

export type DerivedSetting = 'rate' | 'operationTimeoutMs';

/** Everything that decides a run. Two simulated runs of one spec are identical, byte for byte. */
export interface RunSpec {
  readonly system: string;
  readonly workload: string;
  /** Names of nemeses; empty for none. */
  readonly nemesis: readonly string[];
  /** Those that are only defaults, and limit the verdict if they prove unavailable during the run. */
  readonly tentativeNemeses?: readonly string[];
  readonly runtime: RuntimeName;
  readonly nodes: number;
  /** What they are called; absent: `n1`, `n2` … */
  readonly names?: readonly NodeId[];
  /** What the nodes run in the place of what their definition says. */
  readonly program?: GivenProgram;
  /** Where nodes are; absent: where the system has them, or all in one place. */
  readonly zones?: Zones;
  readonly concurrency: number;
  /** Operations per second over all clients; null for as fast as they can. */
  readonly rate: number | null;
  /** Length of the main phase. */
  readonly timeLimitMs: number;
  /**
   * Set if the user gave no time limit. The plan is generated for this length, and then scaled to the
   * cluster's failover. The stored spec has the resulting `timeLimitMs`.
   */
  readonly baseTimeLimitMs?: number;
  /** The part of `timeLimitMs` that the run added, because it waited for the first write. */
  readonly lateStartMs?: number;
  /** With `baseTimeLimitMs`: the main phase lasts until each default fault has had a turn. */
  readonly coversFaults?: true;
  /** An operation not decided after this long is indeterminate. */
  readonly operationTimeoutMs: number;
  /** The settings that the rehearsal will choose. Afterwards, the spec has their values and no list. */
  readonly toDerive?: readonly DerivedSetting[];
  /** The timeout of the rehearsal's operations. Default: `operationTimeoutMs`. */
  readonly rehearsalTimeoutMs?: number;
  readonly seed: number;
  readonly bugs: readonly string[];
  /** The finding that supplied the defaults; absent if there was none. */
  readonly finding?: string;
  readonly keys: number;
  readonly operationsPerKeyMax: number;
  /** What is asked of the workload beyond the load. */
  readonly settings?: WorkloadSettings;
  /** The part of all operations that must succeed, from 0 to 1; absent: any. */
  readonly availability?: number;
  /** How the operations are spread; absent: as usual. */
  readonly shape?: LoadShape;
  /** A run that checks liveness also checks that each node serves reads at its end. */
  readonly nodeReads?: true;
  /** The run uses Maelstrom's operation mix, pacing and final reads. */
  readonly likeMaelstrom?: true;
  /** Idle time between healing and the final reads; absent: none. */
  readonly recoveryMs?: number;
  /** The system's own settings. */
  readonly options: JsonObject;
  /** A plan to carry out instead of the one the nemeses would draw. */
  readonly plan: FaultPlan | null;
  /**
   * The world that a simulation takes place in: `swarm` draws it from the seed. Null: the usual
   * one, or no simulation.
   */
  readonly profile: SimProfile | 'swarm' | null;
  /** Set if the run is part of a sweep, and chooses its faults as it reaches their points. */
  readonly exploration?: Exploration;
  /** Operations to perform instead of those that the workload would generate. */
  readonly script: { readonly main: Script; readonly final: Script } | null;
  /**
   * Ends the clients' work as soon as a checker that can judge while the run goes on sees a
   * violation.
   */
  readonly stopOnViolation: boolean;
  /** The names of the environment variables that are needed to reproduce the run. */
  readonly variables?: readonly string[];
  /**
   * What follows the main phase. `core`: some nodes are healed and must serve while the others stay
   * faulty; then all are healed. `none`, or if absent: all nodes are healed at once.
   */
  readonly liveness?: 'core' | 'none';
  /** Simulations only: moments at which the run branches off; ascending. */
  readonly branches?: readonly Branch[];
  /** Simulations only: messages that fare otherwise than network and faults would have it. */
  readonly fates?: readonly MessageFate[];
  /** Whether the system is held to its invariants; absent: it is. */
  readonly invariants?: boolean;
  /** In a drawn world too, clocks agree: the system takes that for granted. */
  readonly steadyClocks?: boolean;
  /** Likewise: no message is lost, and none is held back for long. */
  readonly promptNetwork?: boolean;
}

/**
 * The run is what its seed makes of it up to this moment; from then on the world, the nodes and the
 * clients draw anew. The planned faults stay.
 */
export interface Branch {
  /** Nanoseconds since the start of the run, as in the history. */
  readonly at: number;
  /** Decides what is drawn from then on. */
  readonly salt: number;
}

/** A run that was ended at its first violation. */
export interface EarlyStop {
  /** The checker that saw it. */
  readonly checker: string;
  /** `index` of the violating event. */
  readonly index: number;
  /** When it was seen: nanoseconds since the start of the run. */
  readonly time: number;
}

export type RunPhase = 'start' | 'main' | 'liveness' | 'heal' | 'final' | 'stop' | 'check';

/** One fault as it was carried out; one line of `faults.jsonl`. */
export interface FaultRecord {
  readonly id: string;
  readonly kind: string;
  /** Nanoseconds since the start of the run, as in the history. */
  readonly injectedAt: number;
  readonly healedAt: number;
  /** When it was to begin and to end, on the same clock; absent in runs of older versions. */
  readonly planned?: { readonly at: number; readonly until: number };
  /**
   * How many operations were in progress that had to do with what it acts on; absent in runs of
   * older versions.
   */
  readonly operationsMet?: number;
  /** Absent in runs of older versions. */
  readonly hit?: Hit;
  readonly resolved: ResolvedFault;
  readonly evidence: Evidence;
  /** Only in `results.json`. Absent for bundled systems, and in runs of older versions. */
  readonly recovery?: FaultRecovery;
}

/** Whether a system served again after a fault. Overlapping faults share one recovery. */
export interface FaultRecovery {
  /** `interrupted`: the next fault or the end of the load came first. */
  readonly outcome: 'recovered' | 'not-recovered' | 'interrupted';
  /** The time from healing to this outcome, in milliseconds. */
  readonly afterMs: number;
}

/** A service that exited by itself. */
export interface Crash {
  readonly node: NodeId;
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  /** The exit code or signal, and the error in the service's log. */
  readonly reason: string;
  readonly lastLines: readonly string[];
  /** The ids of the active faults, or else of the one that had just been healed. */
  readonly faults: readonly string[];
  /** `forced`: no restart policy applied, and Ordeal restarted it to check the rules. */
  readonly restart: 'policy' | 'forced' | 'none';
  /** More than 1 if it crashed again soon after each restart. */
  readonly times: number;
}

/** Told of what goes on. Every method is optional; none may throw. */
export interface RunObserver {
  phase?(phase: RunPhase, detail: string): void;
  op?(op: Op): void;
  faultInjected?(fault: PlannedFault, resolved: ResolvedFault): void;
  faultHealed?(record: FaultRecord): void;
  /** The provisional results of an exploring run, whenever it has a new suspect. */
  explored?(explored: Explored): void;
  /**
   * Polled by the run. Once it is true, the run injects no further fault at a point, and does not wait
   * for missing effects. Their checks are then undecided, with the cause `cut-short`.
   */
  isHurried?(): boolean;
  /** Called when a real cluster has passed its last scenario and recovered. The result extends its plan. */
  nextScenario?(soFar: ScenariosSoFar): Promise<PlannedFault | undefined>;
  /** If the running services are not ready after this time, the run throws a `StuckStartError`. */
  abandonStartAfterMs?(): number | undefined;
  /** Whether it also does so if a service exits during a start without faults. */
  abandonsStartAtExit?(): boolean | undefined;
  nodeExit?(exit: NodeExit): void;
  /** A node's role or leader is another than before; null where it does not answer. */
  nodeStatus?(node: NodeId, status: NodeStatus | null): void;
  /** What a node counted and measured, once a second. */
  measured?(line: MetricLine): void;
  /** A note for a waiting user. Use `warn` for anything that must also be stored with the results. */
  warning?(text: string): void;
}

/** What a run knows between two scenarios. */
export type ScenariosSoFar = Pick<
  RunResults,
  'scenarios' | 'topology' | 'cluster' | 'warnings' | 'durationsMs'
>;

export type DoubtCause =
  | 'all-refused'
  | 'overloaded'
  | 'observation-failed'
  | 'untraced'
  | 'unconfirmed'
  | 'cut-short';

/** A reason for `unknown` (docs/architecture.md). */
export interface Doubt {
  readonly code:
    | 'required-operation-missing'
    | 'operations-failed'
    | 'no-checker'
    | 'no-operation-under-fault'
    | 'faults-met-nothing'
    | 'fault-without-evidence'
    | 'fault-not-carried-out'
    | 'checker-undecided'
    | 'checker-crashed'
    | 'checkers-disagree'
    | 'nondeterminism'
    | 'final-reads-failed'
    | 'client-answered-late'
    | 'client-misspoke'
    | 'client-went-on'
    | 'node-misspoke'
    | 'assertions-dropped'
    | 'no-message-cut'
    | 'no-used-link-hit'
    | 'data-outside-volumes'
    | 'no-stored-data-hit'
    | 'no-recovery'
    | 'no-failover'
    | 'topology-unconfirmed'
    | 'node-untested'
    | 'node-behind'
    | 'rehearsal-failed'
    | 'hook-failed'
    | 'action-untested'
    | 'node-exited'
    | 'node-stuck'
    | 'not-simulated'
    | 'engine-lost'
    | 'tunnel-stalled'
    | 'disk-full'
    | 'record-lost'
    | 'interrupted';
  /** One sentence; names the operation, fault, checker or node. */
  readonly text: string;
  /** What led to it, where the code alone does not say. */
  readonly causes?: readonly DoubtCause[];
  /** The check that it concerns. */
  readonly check?: string;
  /** Set if a failure of the runtime or a client came before the end of the final reads. */
  readonly endedRun?: true;
  /** Set if a mistake in the setup could look like a violation, so that nothing is checked. */
  readonly voidsRun?: true;
}

export interface RunWarning {
  readonly code:
    | 'no-failover'
    | 'topology-unknown'
    | 'quorum-untested'
    | 'full-restart-untested'
    | 'node-untested'
    | 'node-behind'
    | 'copies-unread'
    | 'rule-untested'
    | 'timeout-untested'
    | 'guarantee-unchecked'
    | 'late-effect'
    | 'mostly-failed'
    | 'request-unanswered'
    | 'faults-omitted'
    | 'moment-untested'
    | 'scenario-not-reached'
    | 'action-untested'
    | 'nemesis-untested'
    | 'nemesis-unavailable'
    | 'service-untested'
    | 'no-message-cut'
    | 'maintenance-failed'
    | 'operator-step'
    | 'assertions-unchecked'
    | 'fallback-assumed'
    | 'node-misspoke'
    | 'tunnel-stalled'
    | 'load-adjusted'
    | 'check-warning'
    | 'option-ignored'
    | 'not-replayed'
    | 'not-saved'
    | 'tls-unverified'
    | 'not-redacted'
    | 'not-removed'
    | RuntimeWarning['code'];
  /** One sentence. */
  readonly text: string;
  /** The name of the action, node, nemesis or moment that was not tested. */
  readonly subject?: string;
}

/** How one node answered the final reads. */
export interface NodeFinalReads {
  /**
   * `served`: it answered all of them. `behind`: it answered, but did not catch up with the other
   * nodes. `refused`: it serves no reads, as a follower or witness may. `failed`: it should have.
   */
  readonly outcome: 'served' | 'behind' | 'refused' | 'failed';
  /** The last error, if it refused or failed. */
  readonly error?: string;
}

/** What `results.json` holds. */
export interface RunResults {
  readonly verdict: Verdict;
  readonly checkers: Readonly<Record<string, CheckResult>>;
  /** Absent if the checks have no settings, if nothing was checked, and before version 0.6. */
  readonly guarantee?: CheckedGuarantee;
  /** Why the run by itself would show nothing; an `invalid` verdict stands in spite of them. */
  readonly doubts: readonly Doubt[];
  readonly faults: readonly FaultRecord[];
  readonly operations: {
    readonly invoked: number;
    readonly ok: number;
    readonly fail: number;
    readonly info: number;
  };
  /**
   * Operations per second that were begun in the main phase; null where there was none, absent in
   * runs of older versions.
   */
  readonly reachedRate?: number | null;
  /** Maelstrom programs only. `servers` includes the messages of services. */
  readonly messages?: Readonly<Record<'all' | 'clients' | 'servers', Traffic>>;
  /** Maelstrom programs only: the fraction of operations that ended `ok`; null without any. */
  readonly availability?: number | null;
  /**
   * What the system takes for granted and the faults broke, in words that go on after "it assumes
   * that": whatever came of it is no broken promise. Absent: nothing.
   */
  readonly outsidePromise?: readonly string[];
  /** Systems of servers only; absent in runs of older versions. */
  readonly services?: ServiceResults;
  /** Absent if no client retried, and no HTTP request between services was observed. */
  readonly attempts?: {
    readonly actions: readonly ActionAttempts[];
    readonly links: readonly LinkAttempts[];
  };
  /** The default nemeses that were left out because no HTTP request between services was observed. */
  readonly inapplicableNemeses?: readonly string[];
  /**
   * Observed changes of leader; in a user's system, only those to a leader that served a write. Absent
   * if no leader was seen, and in runs of older versions.
   */
  readonly failovers?: number;
  /** The time from isolating the leader to the first write of a new one, if a run measured it. */
  readonly failoverMs?: number;
  /** Interrupted two-phase commits that a coordinator resumed, by the servers' logs. Absent if none. */
  readonly resumedCommits?: number;
  /** Absent unless the system is a user's cluster or a database suite. */
  readonly topology?: Topology;
  /** The groups and gateways. `topology` describes the first group. Absent in runs before 0.6. */
  readonly cluster?: ClusterMap;
  /** Limits of this run that do not change its verdict. Absent if there are none. */
  readonly warnings?: readonly RunWarning[];
  /** The checks whose observations ended before their time was up. Absent if there are none. */
  readonly cutShort?: readonly string[];
  /**
   * The anomalies that the run could not confirm, of checks that are `invalid` for other
   * anomalies. Absent if there are none.
   */
  readonly unconfirmed?: readonly { readonly signature: string; readonly summary: string }[];
  /** Set if the nodes of a user's cluster were checked one by one. */
  readonly checksEachNode?: true;
  /** When the final reads on each node began, in nanoseconds since the start of the run. */
  readonly nodeReadsNs?: number;
  /** For each node that takes clients. Absent unless the final reads went to each node. */
  readonly finalReads?: Readonly<Record<NodeId, NodeFinalReads>>;
  /** What the simulator refused to unmodified programs, one sentence each. Absent if nothing. */
  readonly refusals?: readonly string[];
  /** The settings of the server and its client that permit findings, whether or not one occurred. */
  readonly advice?: readonly LiveAdvice[];
  /** Absent if there were none, and for bundled systems. */
  readonly crashes?: readonly Crash[];
  /** The requested nemeses for which a generated plan had no time. Absent if there were none. */
  readonly omittedNemeses?: readonly string[];
  /** Only if the spec has an `exploration`. */
  readonly explored?: Explored;
  /** Only if the plan consists of scenarios. */
  readonly scenarios?: readonly ScenarioRecord[];
  /** Last status seen of each node. */
  readonly nodes: Readonly<Record<NodeId, JsonObject | null>>;
  /** Milliseconds, by phase. */
  readonly durationsMs: Readonly<Partial<Record<RunPhase, number>>>;
  /**
   * When each phase of a started cluster began: nanoseconds since the start of the run, as in the
   * history.
   */
  readonly phasesNs: Readonly<Partial<Record<RunPhase, number>>>;
  /** Null where the run took its whole time. */
  readonly stopped: EarlyStop | null;
  /** Null where no core was left alone. */
  readonly liveness?: LivenessAttempt | null;
  /** Absent in runs of older versions. */
  readonly reached?: Reached;
}

/** The services of a run and their links. Every `faults` lists the ids of effective faults. */
export interface ServiceResults {
  /** The nodes, followed by the helpers, each with the faults on the service itself. */
  readonly all: readonly {
    readonly name: NodeId;
    readonly isNode: boolean;
    readonly faults: readonly string[];
  }[];
  readonly links: readonly ServiceLink[];
  /** The services to which clients sent requests, each with the faults on those connections. */
  readonly clients: readonly { readonly to: NodeId; readonly faults: readonly string[] }[];
  /** No fault acted on them or on any of their links. */
  readonly withoutFault: readonly NodeId[];
  /** No client sent them a request, and no other service connected to them. */
  readonly withoutRequest: readonly NodeId[];
  /** Faults between services that hit none of `links`. */
  readonly faultsOnUnusedLinks: readonly string[];
}

/** The clients' attempts for one action: one for each operation, and one for each retry. */
export interface ActionAttempts {
  readonly name: string;
  readonly count: number;
  readonly attempts: number;
  readonly attemptsMax: number;
}

/** The attempts on a link during a part of a run, and the actions that clients started in it. */
export interface AttemptCounts {
  readonly actions: number;
  readonly requests: number;
  readonly failedConnections: number;
}

/** `from` sent plain HTTP requests to `to`. */
export interface LinkAttempts {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly calm: AttemptCounts;
  /** From the injection of each fault until the system recovered. */
  readonly underFaults: AttemptCounts;
  /** The fault with the most attempts per action. */
  readonly peak?: AttemptCounts & { readonly fault: string };
  /** The requests for which a stub had no reply. Absent if there were none. */
  readonly unmatched?: number;
}

/** `from` opened TCP connections to these ports of `to`. */
export interface ServiceLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly ports: readonly number[];
  readonly faults: readonly string[];
}

/** Messages of one kind, counted as Maelstrom counts them. */
export interface Traffic {
  readonly sent: number;
  readonly received: number;
  /** Sent messages per invoked operation; null without operations. */
  readonly perOperation: number | null;
}

/** What a run came near, besides what its faults struck. */
export interface Reached {
  /** How many faults were planned, by kind. */
  readonly planned: Readonly<Record<string, number>>;
  /** Whether each of the system's moments came, as far as the runtime could see it. */
  readonly moments: Readonly<Record<string, boolean>>;
  /** Whether each of the system's invariants had anything to look at. */
  readonly invariants: Readonly<Record<string, boolean>>;
  /** By `type: message`, whether a `sometimes` held, or an `always` or `reachable` was reached. */
  readonly assertions?: Readonly<Record<string, boolean>>;
  /** What nodes may be. */
  readonly roles: readonly string[];
  /** What the system can serve: whether it was what clients asked for. */
  readonly workloads: Readonly<Record<string, boolean>>;
}

export interface RunOutcome {
  readonly spec: RunSpec;
  readonly results: RunResults;
  /** The run's folder. */
  readonly directory: string;
}
