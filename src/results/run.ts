// The results of one run: plain data, stored in `results.json`.

import type { CheckResult, Verdict } from '../../checkers/checker.ts';
import type { LivenessAttempt } from '../../checkers/liveness.ts';
import type { JsonObject } from '../base/json.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import type { ScenarioRecord } from '../faults/vocabulary/scenario.ts';
import type { NodeId } from '../node/types.ts';
import type { RuntimeWarning } from '../runtime/types.ts';
import type { LiveAdvice } from '../system/advice.ts';
import type { ClusterMap } from '../system/cluster-map.ts';
import type { CheckedGuarantee } from '../system/system.ts';
import type { Topology } from '../system/topology.ts';
import type { Explored } from './explored.ts';
import type { Fact } from './facts.ts';

export type RunPhase = 'start' | 'main' | 'liveness' | 'heal' | 'final' | 'stop' | 'check';

/** A run that was ended at its first violation. */
export interface EarlyStop {
  /** The checker that saw it. */
  readonly checker: string;
  /** `index` of the violating event. */
  readonly index: number;
  /** When it was seen: nanoseconds since the start of the run. */
  readonly time: number;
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

export type DoubtCause =
  | 'all-refused'
  | 'overloaded'
  | 'observation-failed'
  | 'untraced'
  | 'unconfirmed'
  | 'cut-short'
  | 'no-quorum'
  | 'unready-pod';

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
  /** The node that did not return. */
  readonly node?: NodeId;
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
    | 'new-keys-unreadable'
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
    | 'machine-faults-unavailable'
    | 'service-untested'
    | 'service-unlisted'
    | 'requests-missing'
    | 'stop-forced'
    | 'detectors-shortened'
    | 'detectors-kept'
    | 'fixed-primary'
    | 'majority-stalled'
    | 'unexplained-election'
    | 'power-loss-partial'
    | 'rate-too-low'
    | 'setting-unused'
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
  /** Set if it follows from the `facts`, so that a sweep decides it again for all of its runs. */
  readonly isAudited?: true;
}

/** What went wrong inside the cluster, according to the facts that the run recorded. */
export interface Cause {
  /** The id of the finding that it explains, or the code of the reason for `unknown`. */
  readonly subject: string;
  /** Its row in `src/causes/table.ts`, such as `deposed-leader`. */
  readonly kind: string;
  /** One or two sentences. */
  readonly text: string;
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
  /** Absent in a valid run, in a run that was not stored, and before version 0.7. */
  readonly causes?: readonly Cause[];
  /** For a history without nodes: the node of each completion of a witness, by its index. */
  readonly replyNodes?: Readonly<Record<string, string>>;
  readonly faults: readonly FaultRecord[];
  /** If storage faults missed data: the change to the config that gives that data a volume. */
  readonly dataRemedy?: string;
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
  /** What the run did of the things that its config declares. Absent if nothing, and before 0.7. */
  readonly facts?: readonly Fact[];
  /** The evidence of an overloaded host, if there is any. A missed deadline is then inconclusive. */
  readonly overload?: string;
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
