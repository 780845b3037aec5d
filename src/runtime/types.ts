// Where nodes live. A runtime knows how to start a cluster, carry messages between a client and a
// node, and disturb and measure nodes, links and clocks. What a fault *means* is decided above it
// (src/faults), once for all runtimes.

import type { Clock } from '../base/clock.ts';
import type { Usage } from '../base/host/process-usage.ts';
import type { JsonObject } from '../base/json.ts';
import type { Secrets } from '../base/secrets/secrets.ts';
import type { NodeId } from '../node/types.ts';
import type { InspectedNode } from '../system/invariant.ts';
import type { Clocks } from './abilities/clocks.ts';
import type { Disks } from './abilities/disks.ts';
import type { Functions } from './abilities/functions.ts';
import type { Holds } from './abilities/holds.ts';
import type { Launches } from './abilities/launches.ts';
import type { Links } from './abilities/links.ts';
import type { Messages } from './abilities/messages.ts';
import type { Observation } from './abilities/observation.ts';
import type { Orchestrator } from './abilities/orchestrator.ts';
import type { PointGate } from './abilities/points.ts';
import type { Pressure } from './abilities/pressure.ts';
import type { Processes } from './abilities/processes.ts';
import type { Refusals } from './abilities/refusals.ts';
import type { Remote } from './abilities/remote.ts';
import type { Servers } from './abilities/servers.ts';
import type { Snapshots, VolumeSnapshot } from './abilities/snapshots.ts';
import type { ServiceTraffic } from './abilities/traffic.ts';
import type { CrashModel } from './faults.ts';
import type { Implementation, NodeKind, ServerProcess } from './implementation.ts';
import type { StartWait } from './lifecycle/start-wait.ts';
import type { RecordAssertion } from './observation/assertion-output.ts';
import type { SaveData } from './observation/data-files.ts';
import type { RecordMessage } from './observation/message-trace.ts';
import type { RecordOutput } from './observation/process-output.ts';

// Systems and config files use these two, and do not depend on the abilities.
export type { Connection } from './abilities/messages.ts';
export type { Address } from './abilities/servers.ts';

/** The runtime in which nodes run. */
export type RuntimeName = 'docker' | 'process' | 'sim' | 'attach' | 'kubernetes';

/** What a runtime may or may not be able to do. */
export type Ability =
  'kill' | 'pause' | 'cut-links' | 'lose-messages' | 'skew-clock-offset' | 'skew-clock-rate';

/** Said before anything starts; a plan that needs what is absent is refused. */
export type Capability =
  | {
      readonly available: true;
      readonly mechanism: string;
      /** It may leave no evidence, so default runs do not use it. */
      readonly onRequestOnly?: true;
      /** Why a cluster may refuse it at its start. A gate then uses it only if it is listed. */
      readonly uncertainty?: { readonly reason: string; readonly remedy: string };
    }
  | {
      readonly available: false;
      readonly reason: string;
      readonly remedy: string;
      /** A gate reports one gap for all faults that it leaves out for this cause. */
      readonly cause?: 'shared-machine' | 'no-signals';
    };

/** What only some runtimes can do; absent from their capabilities is the same as not available. */
export type ExtraAbility =
  | 'delay-messages'
  | 'duplicate-messages'
  | 'reorder-messages'
  | 'hold-messages'
  | 'limit-bandwidth'
  | 'clog-links'
  | 'reset-connections'
  | 'break-exchanges'
  | 'decode-calls'
  | 'disturb-clients'
  | 'stop'
  | 'change-address'
  | 'kill-at-sync'
  | 'disk-faults'
  | 'limit-resources'
  | 'power-loss'
  | 'watch-sends'
  | 'file-faults'
  | 'restore-files'
  | 'trace-functions'
  | 'wipe-disks'
  | 'cut-outside'
  | 'crash-in-place'
  | 'replace-pods';

export type Capabilities = Readonly<Record<Ability, Capability>> &
  Readonly<Partial<Record<ExtraAbility, Capability>>>;

/** Something that a runtime could not observe in this run, and that may affect the verdict. */
export interface RuntimeWarning {
  readonly code:
    | 'dependency-skipped'
    | 'retries-exhausted'
    | 'output-unverified'
    | 'files-outside-volumes'
    | 'sync-assumed'
    | 'syncs-untraced'
    | 'sync-undeclared'
    | 'unsent-data-kept'
    | 'tracer-failed'
    | 'agent-memory-low'
    | 'agent-memory-kill'
    | 'signals-unavailable'
    | 'service-untested'
    | 'not-removed'
    | 'volumes-retained';
  /** One sentence. */
  readonly text: string;
  /** The files outside volumes that it is about. The run then adds the remedy for its config. */
  readonly files?: NodeFiles;
}

export interface NodeFiles {
  readonly node: NodeId;
  /** As the node sees them. */
  readonly paths: readonly string[];
}

/** What a cluster is started from. */
export interface ClusterSpec {
  /** Unique per run; part of every label and name that the runtime gives out. */
  readonly runId: string;
  /** Name of the system. */
  readonly system: string;
  readonly implementation: Implementation;
  readonly nodes: readonly NodeId[];
  /** The last of `nodes`, which are prepared but not started. `restart` starts one. */
  readonly spares?: readonly NodeId[];
  /** The versions that the run may use. Nodes start in the first. */
  readonly versions?: readonly string[];
  /** The size to which membership changes may shrink the cluster; absent without changes. */
  readonly votersMin?: number | undefined;
  readonly bugs: readonly string[];
  readonly options: JsonObject;
  /** What clients will ask for; absent: nobody knows. */
  readonly workload?: string;
  readonly seed: number;
  /** The run's folder; node logs go to `nodes/<id>.log` below it. Empty where nothing is kept. */
  readonly directory: string;
  /**
   * What the fault plan will ask for, so that the runtime can prepare it before the nodes start.
   * Absent: nothing.
   */
  readonly needs?: readonly (Ability | ExtraAbility)[];
  /** Nodes whose synced data must never be damaged; absent: none. */
  readonly onlyCopies?: readonly NodeId[];
  readonly fileSystem?: FileSystemSettings | undefined;
  /** In the process runtime: words to put before each command of a node. */
  readonly commandPrefix?: (node: NodeId) => readonly string[];
  /**
   * Told of every message, in order, by runtimes that carry the messages themselves (`process`,
   * `sim`); often in the middle of a node's turn: it may take note and do nothing else. It must not
   * throw, and must not settle a promise.
   */
  readonly onMessage?: RecordMessage;
  /** Receives the assertion output of nodes and helpers, whether or not logs are kept. */
  readonly onAssertion?: RecordAssertion;
  /** May receive the same warning several times. */
  readonly onWarning?: (warning: RuntimeWarning) => void;
  /** Called during the start, whenever the health checks or jobs that it waits for change. */
  readonly onStartWait?: (awaited: readonly StartWait[]) => void;
  /** Receives the log lines and process ends of nodes and helpers, whether or not logs are kept. */
  readonly onOutput?: RecordOutput | undefined;
  /** Receives the data of each node and helper while a real cluster stops. */
  readonly saveData?: SaveData | undefined;
  /** Stops the servers at each call or file operation, from their first start on. */
  readonly gate?: PointGate<NodeExit> | undefined;
  /** Replaces the runtime's limits on the start of a node. */
  readonly startWithinMs?: number | undefined;
  /** The nodes with `afterStart`. Their health checks may fail until it has run, after `start`. */
  readonly hookedNodes?: readonly NodeId[] | undefined;
  /**
   * The plan waits for each clock fault to begin, as a scenario does. The runtime may then start
   * its tools for a node's clock on demand.
   */
  readonly mayDelayClockFaults?: boolean;
  /** The initial contents of the volumes, from a cluster of the same servers and runtime. */
  readonly snapshot?: VolumeSnapshot | undefined;
  /** Replaced in the nodes' logs. */
  readonly secrets?: Secrets | undefined;
  /**
   * Told in `sim` of each life of a node whose program can be inspected. What it returns is called
   * after each turn of the node, with the time in nanoseconds: it may look and take note, and must
   * not throw or settle a promise.
   */
  readonly inspect?: (node: InspectedNode) => (time: number) => void;
}

/**
 * What disks may do to a system, beyond losing what was not synced, without its breaking a promise.
 * `minority`: it may happen on fewer nodes than a majority, as often as it likes; `none`: on no
 * node, since it may hold the last copy.
 */
export interface DiskTolerance {
  /** Damage that a checksum finds; the node may refuse to start from then on. */
  readonly damaged: 'minority' | 'none';
  /** Synced data that is gone without a trace: lying syncs, files cut off. */
  readonly forgotten: 'minority' | 'none';
  /** Of these nodes, those that hold the only copy of something: no minority counts them. */
  readonly onlyCopies?: (nodes: readonly NodeId[]) => readonly NodeId[];
  /** Present if the nodes are servers, which keep their data in real files. */
  readonly fileSystem?: FileSystemSettings;
}

/** How storage faults treat the files of a server. */
export interface FileSystemSettings {
  readonly model: CrashModel;
  /** Whether the servers' own changes before the main phase count as synced. */
  readonly syncFirstStart?: boolean;
  /** Whether a node is declared not to rely on `sync`, `syncfs` or `sync_file_range`. */
  readonly isFsyncOnly?: (node: NodeId) => boolean;
  /** Glob patterns of the files to damage. Default: the files that the node writes during the run. */
  readonly files?: readonly string[];
}

/** The state of a node's process, as the operating system or engine tells it. */
export interface NodeState {
  readonly status: 'running' | 'paused' | 'down';
  /**
   * Changes with every life of the node: a pid, a container's start time. Null while it is down.
   */
  readonly life: string | null;
  /** A fault that is still active ended the node, and its orchestrator has already restarted it. */
  readonly isReplaced?: true;
}

/** A node stopped though nobody asked it to. */
export interface NodeExit {
  readonly node: NodeId;
  /** One line: exit code or signal, and the node's last words. */
  readonly reason: string;
  /** A server's exit code. After a signal, it is absent or not 0. */
  readonly code?: number;
  /** The last lines of a server's log, oldest first. */
  readonly lastLines?: readonly string[];
  /** Present if Kubernetes restarts or replaces it by the policy of its pod. */
  readonly isRestarted?: true;
  /** Present where the runtime itself has damaged what the node had synced. */
  readonly isDamaged?: true;
  /** Present if a simulated node crashed because its `storage.sync()` failed. */
  readonly isRefusedSync?: true;
}

/**
 * A started cluster: a core that every runtime has, and optional abilities (`./abilities/`). A
 * runtime leaves out the abilities that it lacks. Each ability is a plain object without getters,
 * so a wrapper can copy it with spread syntax (see `wrapCluster`).
 *
 * Every method that acts is idempotent, and resolves once the change is in force.
 */
export interface Cluster extends Partial<ClusterAbilities> {
  readonly nodes: readonly NodeId[];
  /** The run's timeline; virtual in `sim`. */
  readonly clock: Clock;
  /**
   * What is worth knowing of it afterwards: image digest, addresses, versions. Stored in
   * `test.json`.
   */
  readonly facts: JsonObject;
  /** The nodes of each zone, by its name; absent: they are all in one. */
  readonly zones?: Readonly<Record<string, readonly NodeId[]>>;

  /** With `isPoll`, a change that this cluster did not make itself may show late. */
  nodeState(node: NodeId, isPoll?: boolean): Promise<NodeState>;
  /** Calls back when a node stops by itself, once per exit. */
  onNodeExit(callback: (exit: NodeExit) => void): void;
  /** Calls back when the runtime itself fails for good (the engine is gone). */
  onFailure(callback: (error: Error) => void): void;
  /**
   * Ends everything and removes what was made, whatever state it is in. Never rejects; returns what
   * could not be removed.
   */
  stop(): Promise<readonly string[]>;
}

export interface ClusterAbilities {
  readonly processes: Processes;
  readonly links: Links;
  readonly holds: Holds;
  readonly clocks: Clocks;
  readonly disks: Disks;
  /** Only if `ClusterSpec.needs` has `trace-functions`. */
  readonly functions: Functions;
  readonly pressure: Pressure;
  readonly launches: Launches;
  readonly messages: Messages;
  readonly servers: Servers;
  readonly observation: Observation;
  readonly orchestrator: Orchestrator;
  readonly traffic: ServiceTraffic;
  readonly refusals: Refusals;
  readonly remote: Remote;
  readonly snapshots: Snapshots;
}

/** Only a mount, or also a power loss on it, which needs a trial node. */
export type MountTrial = 'mount' | 'power-loss';

export interface Runtime {
  readonly name: RuntimeName;
  /** What faults can be carried out on nodes of this kind. */
  capabilities(kind: NodeKind): Promise<Capabilities>;
  /**
   * Tries the FUSE file system for storage faults, which `capabilities` has no time for. Rejects with
   * a `CapabilityError` only if the host refuses it, and `capabilities` then reports the refusal.
   */
  tryMount?(trial: MountTrial): Promise<void>;
  /** Present if nodes run in an engine, and not as descendants of this process. */
  usage?(): Promise<EngineUsage>;
  /** Present if nodes run images. Both functions resolve to an image's id. */
  readonly images?: {
    /** Finds, pulls or builds the image that `start` will use. */
    prepare(process: ServerProcess): Promise<string>;
    /** Null if the engine has no image of that name. */
    find(name: string): Promise<string | null>;
  };
  /**
   * Starts the nodes and resolves when each answers. Cleans up after itself when it rejects, or
   * when `signal` aborts.
   */
  start(spec: ClusterSpec, signal: AbortSignal): Promise<Cluster>;
}

/** What all containers of this process use, and what the engine's machine has. */
export interface EngineUsage extends Usage {
  readonly cores: number;
  readonly totalBytes: number;
}
