// What a system under test declares, once: the harness, `ordeal list`, the README's tables and the
// self-test all read this record. It assumes neither that the system is bundled, nor written in
// TypeScript, nor replicated.

import type { Clock } from '../base/clock.ts';
import type { OrdealError } from '../base/errors.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { OpError } from '../history/types.ts';
import type { MetricValues, NodeId } from '../node/types.ts';
import type { FaultPlan, NodeEvent } from '../runtime/faults.ts';
import type { Implementation } from '../runtime/implementation.ts';
import type { Address, Connection, DiskTolerance, NodeExit } from '../runtime/types.ts';
import type { ClientRun } from './client-run.ts';
import type { FollowLife, Objection, WatchLife } from './invariant.ts';
import type { NodeAccess } from './node-access.ts';
import type { OwnFault } from './own-fault.ts';
import type { Zones } from './zones.ts';

/** What a client is asked to do. */
export interface Invocation {
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
}

/** What came of it. `fail` only where it certainly did not happen. */
export type Completion =
  | { readonly type: 'ok'; readonly value?: Json }
  | { readonly type: 'fail'; readonly error: OpError }
  | { readonly type: 'info'; readonly error: OpError };

/** What a client of nodes that speak in messages gets to work with. */
export interface MessagingContext {
  /** The process it acts for; no two clients of a run share one. */
  readonly process: number;
  readonly nodes: readonly NodeId[];
  /** The node this process prefers: processes are spread over the nodes. */
  readonly home: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  /** An operation that is not decided after this long is indeterminate. */
  readonly timeoutMs: number;
  connect(node: NodeId): Promise<Connection>;
}

/** What a client gets to work with. */
export interface ClientContext extends MessagingContext {
  readonly run: ClientRun;
  /** The access that status checks have, which faults on clients do not disturb. */
  access(): NodeAccess;
  /** The workload whose operations it will be asked for. */
  readonly workload: string;
  /** Where nodes have ports of their own; rejects where the node has no port of that name. */
  endpoint(node: NodeId, port: string): Promise<Address>;
  /** The system's own settings for this run. */
  readonly options: JsonObject;
  /** To be told of each node that an operation turns to over such a port. */
  asks(node: NodeId): void;
  /** To be told of an operation that was answered after its time was up. */
  answeredLate(f: string): void;
  /** Ends the run: the client itself is broken, and would be in every operation. */
  giveUp(error: OrdealError): void;
}

/** A cluster that did not come to serve. */
export interface FailedStart {
  /** How long it was waited for. */
  readonly waitedMs: number;
  readonly statuses: ReadonlyMap<NodeId, NodeStatus | null>;
  /** Why the last status request failed, for each node whose request threw or timed out. */
  readonly statusErrors: ReadonlyMap<NodeId, string>;
  /** Nodes that stopped by themselves: then nothing was waited for. */
  readonly exits: readonly NodeExit[];
  access(node: NodeId): NodeAccess;
}

/** Performs operations, one at a time, for one process. */
export interface Client {
  /** Must settle within the context's `timeoutMs`; what it throws counts as `info`. */
  invoke(invocation: Invocation): Promise<Completion>;
  close(): void;
}

/** What a node says of itself, for targeting and for the report. */
export interface NodeStatus {
  /** `leader`, `follower`, `candidate` … one of the system's `roles`. */
  readonly role: string;
  readonly leader: NodeId | null;
  /** Anything else that is worth showing: term, commit index. */
  readonly details: JsonObject;
  /**
   * What the system's own targets stand for as this node sees it, by name; those it knows nothing
   * of are left out.
   */
  readonly targets?: Readonly<Record<string, NamedTarget>>;
}

/** Nodes, or clients by the names they connect under (`c3`). */
export type NamedTarget =
  | { readonly nodes: readonly NodeId[] }
  | { readonly clients: readonly string[] };

/**
 * Something that faults can be aimed at beside roles: the clients that hold a lock, the nodes of a
 * shard.
 */
export interface DeclaredTarget {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  readonly kind: 'nodes' | 'clients';
}

/** A run that shows something of a system, as `ordeal run` is asked for it. */
export interface Experiment {
  readonly workload: string;
  /** Empty for no faults. */
  readonly nemesis: readonly string[];
  /** The models that transactions are judged by; absent: the workload's own. */
  readonly consistency?: readonly string[];
  /** How stale reads may be, milliseconds; absent: as the workload has it. */
  readonly maxStaleness?: number;
  /** Settings that make it likelier to show, over the defaults. */
  readonly settings?: {
    readonly nodes?: number;
    readonly rate?: number;
    readonly concurrency?: number;
    readonly keys?: number;
    readonly timeLimitMs?: number;
    readonly operationTimeoutMs?: number;
    /** It shows when a core of nodes is left alone, in the liveness phase. */
    readonly liveness?: 'core';
    /** The system's own settings. */
    readonly options?: JsonObject;
  };
}

/**
 * A named defect that can be switched on, there so that the harness can prove it would be caught.
 * The experiment is what finds it.
 */
export interface PlantedBug extends Experiment {
  readonly name: string;
  /** The promise it breaks, in a sentence. */
  readonly breaks: string;
  /** Within how many seeds it is found. */
  readonly seedsMax: number;
}

/** What is known of a system as it is, with the experiment that shows it. */
export interface Finding extends Experiment {
  /** Lower-case letters, digits and hyphens; `ordeal run NAME --finding …`. */
  readonly name: string;
  /** What is seen, in a sentence. */
  readonly shows: string;
  /**
   * The violation as reports name it, `rw-register/G2-item`. Null: there is none, however hard the
   * system is tried; such a finding is a control of others.
   */
  readonly violation: string | null;
  /** Faults to carry out, where those of the nemeses, drawn at random, would not do. */
  readonly plan?: FaultPlan;
  /** Where it is described: an address, or a page of the system's documents. */
  readonly source: string;
  /** Versions that it is known of: `3.4`; what begins so is meant. */
  readonly versions?: readonly string[];
}

/**
 * Looks at what all nodes said when they were last asked, null for those that gave no answer. The
 * answers are of about the same moment, not of the same.
 */
export type LookAtStatuses = (statuses: ReadonlyMap<NodeId, NodeStatus | null>) => Objection | null;

/** Something that nodes do by themselves, sooner or later. */
export interface Duty {
  /** How long it may take, by the timeouts that `options` set for this run. */
  withinMs(options: JsonObject): number;
  /**
   * What is still undone, once nothing is broken and all clients are gone. Nodes that cannot be
   * held to it are null.
   */
  readonly undone: LookAtStatuses;
}

/**
 * Looks at one file of the nodes' storage, once they were killed at the end of a run.
 *
 * @experimental
 */
export interface LookAtFiles {
  readonly name: string;
  /** `files`: of the nodes that have it; `statuses`: what all said last. */
  look(
    files: ReadonlyMap<NodeId, string>,
    statuses: Parameters<LookAtStatuses>[0],
  ): Objection | null;
}

/**
 * A promise about the inside of a system. Each function begins the watch over one run, with a
 * memory of its own; the first objection ends it. Where a run can look into its nodes, `ofStates`
 * goes before `ofStatuses`.
 */
export interface Invariant {
  /** Lower-case letters, digits and hyphens. */
  readonly name: string;
  /** One sentence. */
  readonly promise: string;
  /** Where that is stated: a paper and its section. */
  readonly source?: string;
  readonly ofStates?: () => WatchLife;
  /** Shared by all invariants that name the same function. Absent: it looks after every turn. */
  readonly follow?: FollowLife;
  readonly ofStatuses?: () => LookAtStatuses;
  /**
   * Told of every node that stops by itself, or does not start again, with its last words; but not
   * where a fault calls for that, or its disk was damaged.
   */
  readonly ofExits?: (exit: { readonly node: NodeId; readonly reason: string }) => Objection | null;
  /** For programs in containers or processes, whose states a run cannot see. */
  readonly ofFiles?: LookAtFiles;
  /** Asked at the end of a run that is held to liveness, over and over until it is done. */
  readonly duty?: Duty;
}

/** A rule over metrics by which somebody learns that something is wrong. */
export interface Alert {
  /** Lower-case letters, digits and hyphens. */
  readonly name: string;
  /** `rate(commit) < 1 for 2s`; docs/observing.md has the words. */
  readonly rule: string;
}

/** One of a system's own settings; `--option name=value`. */
export interface SystemOption {
  readonly name: string;
  /** A few words, lower case. */
  readonly summary: string;
  /** Decides its type: a number, or one of `choices`. */
  readonly default: number | string;
  readonly choices?: readonly string[];
  /** Of a number; 0 unless given. */
  readonly minimum?: number;
  /**
   * What is fair to ask of the system: a search draws a whole number between these, or one of the
   * choices. Absent: it stays as it is.
   */
  readonly drawn?: { readonly minimum: number; readonly maximum: number } | readonly string[];
}

/** Something that goes on in a system, and that a fault can lie in wait for. */
export interface Moment {
  readonly name: string;
  /** One line: `a node asks for votes`. */
  readonly summary: string;
  /** What a node does then. */
  readonly event: NodeEvent;
}

/** The file that defines a system of the user's own. */
export interface SystemSource {
  /** Its name, without a path: where it lay is nobody else's business. */
  readonly file: string;
  readonly sha256: string;
}

/** Something that a system takes for granted; what breaks it is outside of its promise. */
export interface Assumption {
  /** The nemeses that break it. */
  readonly nemeses: readonly string[];
  /** In words that go on after "it assumes that". */
  readonly that: string;
}

/** What a system promises as it is set for a run. */
export interface Promises {
  /** The models that hold; absent: whatever a workload asks for by itself. */
  readonly consistency?: readonly string[];
  /** How stale a read may be, milliseconds; absent: nobody says. */
  readonly maxStaleness?: number;
  /** Workloads whose promises it keeps, the usual one first; absent: all that it can serve. */
  readonly workloads?: readonly string[];
  /** Why it can promise nothing: its settings contradict each other. */
  readonly contradiction?: string;
}

/**
 * Which nodes suffice for a system to serve: a majority of all, all, or those of which this is
 * true, given what every node says of itself (null where one says nothing). More nodes than suffice
 * must suffice, too.
 */
export type ProgressCore =
  | 'majority'
  | 'all'
  | ((core: readonly NodeId[], statuses: ReadonlyMap<NodeId, NodeStatus | null>) => boolean);

export interface System {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  readonly roles: readonly string[];
  /**
   * What faults can be aimed at by a name of the system's own; a node's status says what each
   * stands for.
   */
  readonly targets?: readonly DeclaredTarget[];
  /** What faults can lie in wait for; absent: nothing. */
  readonly moments?: readonly Moment[];
  readonly nodes: {
    readonly default: number;
    readonly minimum: number;
    /** What so many are called; absent: `n1`, `n2` … */
    readonly names?: (count: number) => readonly NodeId[];
  };
  /** Where so many nodes are unless a run says otherwise; absent: all in one place. */
  readonly zones?: (nodes: readonly NodeId[]) => Zones;
  readonly implementation: Implementation;
  /** Names of the workloads it can serve; the first is the default. */
  readonly workloads: readonly string[];
  /** What must hold for it to be obliged to make progress. */
  readonly progress: string;
  /**
   * Which nodes suffice for that, where nothing is wrong with them and the links between them,
   * whatever the others do; a function is given the options that nodes have. Absent: none can be
   * spared.
   */
  readonly progressCore?:
    | 'majority'
    | 'all'
    | ((options: JsonObject, nodes: readonly NodeId[]) => ProgressCore);
  /** Whose disks may be damaged, and how, without a promise being broken. Absent: nobody's. */
  readonly disks?: DiskTolerance;
  readonly bugs: readonly PlantedBug[];
  /** Absent: none. */
  readonly findings?: readonly Finding[];
  /** What must hold inside of it, whether or not a client sees it; absent where it says nothing. */
  readonly invariants?: readonly Invariant[];
  /** What its operators are told by; absent where nothing tells them. */
  readonly alerts?: readonly Alert[];
  /** Those of a run that names none; absent: the same as for most. */
  readonly usualNemeses?: readonly string[];
  /**
   * `sequential`: generated faults mostly take turns, with time to recover between them. This suits
   * a system that any single fault stops. Default: `overlapping`.
   */
  readonly faultSchedule?: 'overlapping' | 'sequential';
  /** Nemeses of its own; absent where it has none. */
  readonly faults?: readonly OwnFault[];
  /** Absent where it comes with Ordeal. */
  readonly source?: SystemSource;
  /** What of its definition is not done, each with its place and why; absent: all is. */
  readonly notes?: readonly string[];
  /** npm packages that it needs, and that are not installed; absent: none. */
  readonly missingPackages?: readonly string[];
  /** What of it can be set for a run; absent where nothing can. */
  readonly options?: readonly SystemOption[];
  /**
   * What it takes for granted with these settings. Such faults are left out unless somebody asks
   * for them; absent: nothing that a nemesis could break.
   */
  readonly assumes?: (options: JsonObject) => readonly Assumption[];
  /** What it promises with these settings; absent: the same with all. */
  readonly promises?: (options: JsonObject, nodes: number) => Promises;
  /** The client for this system. Rejects when no node can be reached. */
  openClient(context: ClientContext): Promise<Client>;
  /**
   * Done once for a cluster, when every node has a status and before it must serve. A rejection
   * ends the run.
   */
  setup?(access: NodeAccess, signal: AbortSignal): Promise<void>;
  /**
   * Why a cluster that was just started does not serve, where that is for the user to mend. Without
   * it such a run is `unknown`.
   */
  explainStart?(failure: FailedStart): Promise<OrdealError>;
  /** The time limit of `status`; 400 ms by default. */
  readonly statusTimeoutMs?: number;
  /** Asks one node for its status; null, or a rejection, where it does not answer in time. */
  status(access: NodeAccess, timeoutMs: number): Promise<NodeStatus | null>;
  /**
   * Asks one node for its metrics, where it serves them by itself; null, or a rejection, where it
   * does not answer in time.
   */
  metrics?(access: NodeAccess, timeoutMs: number): Promise<MetricValues | null>;
  /**
   * Asks one node for the time, where no runtime can: milliseconds since the epoch. Rejects where
   * it does not answer in time.
   */
  wallClock?(access: NodeAccess): Promise<number>;
  /** Whether these statuses (null where a node gave none) are those of a cluster that serves. */
  isReady(statuses: ReadonlyMap<NodeId, NodeStatus | null>): boolean;
}
