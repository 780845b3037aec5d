// What a user writes in `ordeal.config.ts`: plain data with functions in it.

import type { WorkloadClients } from '../../workloads/client-types.ts';
import type { Workload } from '../../workloads/workload.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { LogStatus, StatusRequest } from '../clients/hooks/node-requests.ts';
import type { TlsOptions, TlsSetting } from '../clients/tls/settings.ts';
import type { Body, CreateProgram, NodeId } from '../node/types.ts';
import type { Target } from '../runtime/faults.ts';
import type {
  ServerRuntime,
  ServerSource as Source,
  SpeakerPlace,
  StartOverride,
} from '../runtime/implementation.ts';
import type { Address } from '../runtime/types.ts';
import type { Members } from '../system/changes.ts';
import type { ClientRun } from '../system/client-run.ts';
import type { CopyReads } from '../system/copies.ts';
import type { Answer, Call } from '../system/outcome.ts';
import type {
  Alert,
  Finding,
  Guarantee,
  Invariant,
  Moment,
  NamedTarget,
  PlantedBug,
  SystemOption,
} from '../system/system.ts';
import type { StubDefinition } from './stubs/definition.ts';

/** The default export of a config file. */
export interface Config {
  readonly systems: readonly SystemDefinition[];
  /** Custom workloads, in addition to the bundled ones. */
  readonly workloads?: readonly Workload[];
}

/** The name of a bundled or custom workload. */
export type WorkloadName = keyof WorkloadClients | (string & {});

/** A system under test: how its nodes are started and how clients connect to it. */
// biome-ignore lint/suspicious/noExplicitAny: `defineSystem` has typed it, for workloads of its own.
export type SystemDefinition<W extends WorkloadName = any> = ClusterDefinition &
  (ServedDefinition<W> | UnservedDefinition);

/** The guarantee that a config states. Runs and sweeps check it, unless a flag overrides it. */
export interface GuaranteeDefinition
  extends Omit<Guarantee, 'consistency' | 'maxStaleness' | 'availability'> {
  /** The consistency models that must all hold, such as `snapshot-isolation`. */
  readonly consistency?: string | readonly string[];
  /** How long after a value was overwritten a read may still return it, such as `500ms`. */
  readonly maxStaleness?: string;
  /** The fraction of operations that must succeed, from 0 to 1. `total` means 1. */
  readonly availability?: number | 'total';
}

/** How a system's nodes are started and monitored. */
export interface ClusterDefinition extends GuaranteeDefinition, LifecycleDefinition {
  /** The name for `ordeal run NAME`: lower-case letters, digits and hyphens. */
  readonly name: string;
  /** One line for `ordeal list` and reports. */
  readonly summary?: string;
  /** The number of nodes, unless `--nodes` overrides it. Default: 3. */
  readonly nodes?:
    | number
    | {
        readonly default: number;
        readonly minimum?: number;
        /** Returns the node names for a cluster of this size. Default: `n1`, `n2` … */
        readonly names?: (count: number) => readonly NodeId[];
      };
  /** The roles that `status` may report. Faults can target these roles and the leader. */
  readonly roles?: readonly string[];
  /** npm packages that the system's functions load when called, such as `pg`. */
  readonly packages?: readonly string[];
  /**
   * A function that describes a node, called before each of its starts; or the program that every
   * node runs.
   */
  readonly node:
    | ((place: NodePlace) => NodeDefinition)
    | ComposeDefinition
    | AttachDefinition
    | KubernetesDefinition
    | ProgramDefinition
    | SpeakerDefinition;
  /**
   * Queries one node's status. Returning null or throwing means that the node is down. By default,
   * a node is up when its first port accepts a connection.
   */
  readonly status?: StatusHook;
  /** The sets of nodes that replicate the same data. The first that elects no other is the main group. */
  readonly groups?: Readonly<Record<string, GroupDefinition>>;
  /** With `groups`: the services or nodes that clients use. Default: the main group's data nodes. */
  readonly clientServices?: readonly string[];
  /** How the client reads each node's own copy, so that a run can compare them. Default: the client's. */
  readonly copies?: CopyReads;
  /** The time limit of `status`, in milliseconds; 400 by default. A slower node counts as down. */
  readonly statusTimeoutMs?: number;
  /**
   * Whether the cluster can serve clients, given each node's status (null for a node that did not
   * respond). Default: all nodes are up.
   */
  readonly ready?: (statuses: readonly (StatusAnswer | null)[]) => boolean;
  /**
   * Returns a server's wall-clock time in milliseconds since the Unix epoch, accurate to a few
   * milliseconds. It confirms clock faults, and makes `clock` a default nemesis.
   */
  readonly clock?: (node: HookLinks, signal: AbortSignal) => Promise<number>;
  /** Runs once per cluster, after all nodes are up and before the cluster must be ready. */
  readonly setup?: (cluster: HookLinks, signal: AbortSignal) => Promise<void> | void;
  /** `majority` or `all`, as for `progressCore`. Any other text only describes when it must be available. */
  readonly progress?: string;
  /** The nodes that must be healthy for the system to be available. Default: `all`. */
  readonly progressCore?: 'majority' | 'all';
  /**
   * Events at which generated plans aim some faults, for example `{name: 'election', summary: 'a
   * node leads', event: 'logs elected leader'}`.
   */
  readonly moments?: readonly Moment[];
  /** System-specific options, set with `--option NAME=VALUE`. */
  readonly options?: readonly SystemOption[];
  /**
   * Planted bugs, which a hosted node enables when `env.bugs` contains their names. Enable one
   * with `--bug NAME`. `ordeal selftest` verifies that each is found.
   */
  readonly bugs?: readonly PlantedBug[];
  /**
   * Recipes: runs that reproduce a known anomaly, and their controls. Run one with `--finding NAME`.
   */
  readonly findings?: readonly Finding[];
  /**
   * Internal invariants that must always hold, even if clients cannot observe a violation. They are
   * checked against the results of `status` and, in the simulator, of a node's `inspect()`.
   */
  readonly invariants?: readonly Invariant[];
  /**
   * Each node's Prometheus endpoint: a port name, a path (default: `/metrics`), and the name
   * prefixes of the metrics to collect (default: all metrics).
   */
  readonly metrics?: {
    readonly port: string;
    readonly path?: string;
    readonly only?: readonly string[];
  };
  /** TLS and the login for all HTTP requests. In a list, the first match applies. */
  readonly http?: HttpDefinition | readonly HttpDefinition[];
  /** Alerting rules, for `ordeal observe`. */
  readonly alerts?: readonly Alert[];
  /**
   * The nemeses for a run that specifies none. Default: partition, kill, pause and, if supported,
   * clock. A system with `actions` has the default faults of an application.
   */
  readonly usualNemeses?: readonly string[];
  /**
   * With `sequential`, generated faults never overlap. This suits a system that any single fault
   * stops. Default: `sequential` for an application, otherwise `overlapping`.
   */
  readonly faultSchedule?: 'overlapping' | 'sequential';
  /** Defaults for the load of a run. Flags override them. */
  readonly load?: {
    /** Total operations per second. */
    readonly rate?: number;
    /** The number of concurrent clients. */
    readonly concurrency?: number;
    /** The timeout of an operation, such as `'10s'`. */
    readonly opTimeout?: string;
    /** The duration of the main phase, such as `'2m'`. A sweep keeps its own limit. */
    readonly timeLimit?: string;
  };
  /** An application is `invalid` if it does not recover from a fault, or crashes under one. */
  readonly application?: boolean;
  /**
   * How long the system may take to serve again after a fault, such as `'45s'`. If it is set, a
   * slower recovery is a violation. Default: 30 s, or three times the first start if that is longer.
   */
  readonly recoverWithin?: string;
  /** The time limit of each start and of `setup`, such as `'10m'`. Default for servers: 4 minutes. */
  readonly startWithin?: string;
  /** Restarts a node that exits by itself, unless its Compose service has a policy other than `no`. */
  readonly restartPolicy?: 'always' | 'on-failure';
  /** Adjusts which log lines and exits are panics. Each entry is a regular expression. */
  readonly panics?: {
    /** A log line that matches is a panic, even if the process keeps running. */
    readonly patterns?: readonly string[];
    /** A panic whose line or signal matches is not a violation. */
    readonly allow?: readonly string[];
  };
  /** Default: learned from `status` or from writes. A run that observes another one is `unknown`. */
  readonly topology?: 'leader' | 'sharded' | 'leaderless';
  /** The role of the leader, unless it is `leader`, `primary` or `master` in any letter case. */
  readonly leaderRole?: string;
  /** `true` requires a failover. Set it to `false` if only an operator replaces a lost leader. */
  readonly automaticFailover?: boolean;
  /** How long a run waits for a new leader, such as `'2m'`. Default: 60 s. */
  readonly failoverWithin?: string;
  /** `short` lowers a supported server's failure-detection timeouts during a test. Default: `configured`. */
  readonly failureDetectors?: 'short' | 'configured';
  /** Custom faults for this system, selected with `--nemesis NAME`. */
  readonly nemeses?: readonly NemesisDefinition[];
  /** The storage faults that the system tolerates, and how they treat its files. */
  readonly disks?: DisksDefinition;
  /** Stand-ins for outside HTTP services, such as a payment provider, by name. */
  readonly stubs?: Readonly<Record<string, StubDefinition>>;
  /** How nodes are added and removed. Required by the `membership` nemesis. */
  readonly membership?: MembershipDefinition;
  /** At least two, oldest first. Nodes start in the first. Required by the `upgrade` nemesis. */
  readonly versions?: readonly VersionDefinition[];
  /** Commands, such as a compaction, that a sweep runs to provoke snapshots, races and file operations. */
  readonly maintenance?: readonly MaintenanceDefinition[];
}

/** Nodes that replicate the same data. The name of a Compose service stands for all its instances. */
export interface GroupDefinition {
  /** The members. A node can be in several groups. */
  readonly nodes: readonly string[];
  /** The members that count toward a quorum. Default: all. */
  readonly voters?: readonly string[];
  /** The members that hold no data, such as arbiters. */
  readonly witnesses?: readonly string[];
  /** The group or node that elects the leader. Default: the group's own voters. */
  readonly electedBy?: string;
  /**
   * A function, a request, log patterns, the name of a bundled client, or `none` for a port check.
   * Default: the system's `status`, or the bundled status of the group's server.
   */
  readonly status?: StatusHook | (StatusRequest & { readonly role: string }) | LogStatus | string;
  /** Default: learned in each run. */
  readonly topology?: 'leader' | 'sharded' | 'leaderless';
  /** The role of the leader, unless it is `leader`, `primary` or `master` in any letter case. */
  readonly leaderRole?: string;
  /** `true` requires a failover. Set it to `false` if only an operator replaces a lost leader. */
  readonly automaticFailover?: boolean;
}

/** With pods: a value of a Kubernetes Secret in their namespace. */
export interface SecretReference {
  /** The name of the Secret. */
  readonly secret: string;
  /** The key in its data. */
  readonly key: string;
}

/** How mappings, steps, status requests and metrics reach HTTP ports. Values may contain `${NAME}`. */
export interface HttpDefinition {
  readonly tls?: TlsSetting;
  readonly basicAuth?: {
    readonly user: string | SecretReference;
    readonly password: string | SecretReference;
  };
  /** Sent with every request that does not set them itself. */
  readonly headers?: Readonly<Record<string, string | SecretReference>>;
  /** Names of ports; with Compose or `attach`, also numbers. Default: all. */
  readonly ports?: readonly (number | string)[];
  /** Names of services or nodes. Default: all but stubs. */
  readonly services?: readonly string[];
}

/** A maintenance command. It has either `run` or `post`, and must not change what clients read. */
export interface MaintenanceDefinition {
  /** The name in plans and reports. */
  readonly name: string;
  /** A shell command or a list of arguments to run in the node, or a function. */
  readonly run?: string | readonly string[] | MaintenanceHook;
  /** The path of an HTTP POST request to the node, such as `/compact`. */
  readonly post?: string;
  /** The name of the port for `post`; with Compose, its number. Default: the first port. */
  readonly port?: number | string;
  /** Compose only: the services that have this command. Default: all nodes. */
  readonly services?: readonly string[];
  /** The workloads with which the command may run. Default: all. */
  readonly workloads?: readonly string[];
}

/** Resolves when the work on `node.home` is done. It may reject if a fault interrupts it. */
export type MaintenanceHook = (node: HookLinks, signal: AbortSignal) => unknown;

/** The steps that an operator performs. Each is repeated until it succeeds. */
export interface LifecycleDefinition {
  /** Runs on a node after each of its starts, for example to unseal it. */
  readonly afterStart?: MaintenanceHook | AfterStartDefinition;
  /** Runs if a group does not come back by itself after it has lost its quorum. */
  readonly afterOutage?: OutageHook | AfterOutageDefinition;
}

/** A step after each start of a node. It has either `run` or `post`. */
export type AfterStartDefinition = Omit<MaintenanceDefinition, 'name' | 'workloads'>;

/** A step on one member after an outage. It has one of `run`, `post` and `restart`. */
export interface AfterOutageDefinition extends Omit<AfterStartDefinition, 'run'> {
  /** A command that prints a number. The step runs on the member with the highest, or else the first. */
  readonly rank?: string | readonly string[];
  /** A shell command or a list of arguments to run in that member, or a function. */
  readonly run?: string | readonly string[] | OutageHook;
  /** Restarts that member with these changes. */
  readonly restart?: StartOverride;
}

/** Brings a group back after an outage. It throws to be called again. */
export type OutageHook = (cluster: OutageLinks, signal: AbortSignal) => unknown;

/** The access of `afterOutage` to the nodes. */
export interface OutageLinks extends HookLinks {
  /** The members of the group, limited to `services`. */
  readonly members: readonly NodeId[];
  /** Stops a node gracefully. It starts again when the step ends. */
  stop(node: NodeId): Promise<void>;
  /** Stops a node and starts it. The changes apply to this start only. */
  restart(node: NodeId, changes?: StartOverride): Promise<void>;
  /** Like `restart`, but waits until the node exits, and resolves to the end of its log. */
  runToExit(node: NodeId, changes: StartOverride): Promise<string>;
}

/** The hooks that change a cluster's members. A node always joins with an empty disk. */
export interface MembershipDefinition {
  /**
   * Returns the committed membership; a plain list names the voters. Throw rather than return a
   * stale result, because this is the evidence of every change.
   */
  readonly members: (
    member: HookLinks,
    signal: AbortSignal,
  ) => Promise<Members | readonly NodeId[]> | Members | readonly NodeId[];
  /** Announces a node before it is started. */
  readonly add?: MembershipHook;
  /** Makes a node a voter after it was started. */
  readonly promote?: MembershipHook;
  /** Removes a node from the cluster. Ordeal stops it afterwards. */
  readonly remove: MembershipHook;
  /** Promotes `node` and removes `old` in one change. Default: `promote`, then `remove`. */
  readonly replace?: (member: HookLinks, old: NodeId, node: NodeId, signal: AbortSignal) => unknown;
  /** The fewest voters that a change may leave. Default: 3, or `nodes` if that is fewer. */
  readonly minimum?: number;
  /**
   * Whether a removed member may join again under its old name and address, after its data was
   * deleted. The gate then tests this. Default: false.
   */
  readonly rejoin?: boolean;
  /**
   * The nodes that may join, in order. Default: `n4`, `n5` … after three nodes. With Compose, this
   * names services that are not started at first, and is required unless `rejoin` is set.
   */
  readonly spares?: readonly string[];
  /** Servers only: returns additional environment variables for a node that joins. */
  readonly env?: (place: NodePlace) => Readonly<Record<string, string>>;
}

/**
 * Changes the membership of `node` through a running member, the leader if there is one. If it
 * throws or times out, Ordeal reads `members`, and calls it again unless the change took effect.
 */
export type MembershipHook = (member: HookLinks, node: NodeId, signal: AbortSignal) => unknown;

/** One version of a system, for rolling upgrades. */
export interface VersionDefinition {
  /** Passed to `node()` as `version`, and to a hosted node as `env.version`. */
  readonly name: string;
  /** Replaces the `run` that `node()` returns, also in sidecars that have the same `run`. */
  readonly run?: Source | readonly Source[];
  /** Replaces the files given to `compose`, for example by a list that adds an override file. */
  readonly compose?: ComposeDefinition['compose'];
  /** How this version differs from the Compose file, by service: `{ api: { tag: '2' } }`. */
  readonly services?: Readonly<Record<string, JsonObject>>;
  /** False if a node cannot return from this version to the previous one. Default: true. */
  readonly rollback?: boolean;
}

/** Every system must tolerate power loss and I/O errors. Damage to synced data is opt-in. */
export interface DisksDefinition {
  /** The nodes on which a bit of synced data may flip. Default: `none`. */
  readonly damaged?: 'minority' | 'none';
  /** The nodes that may silently lose synced data. Default: `none`. */
  readonly forgotten?: 'minority' | 'none';
  /** Nodes whose data has no replica. It is never damaged. */
  readonly onlyCopies?: readonly NodeId[];
  /** Servers only: which unsynced changes a power loss may undo. Default: `ext4`. */
  readonly model?: 'ext4' | 'posix';
  /** Servers only: treats everything that they write before the main phase as synced. */
  readonly syncFirstStart?: boolean;
  /**
   * Servers only: they do not rely on `sync`, `syncfs` or `sync_file_range`, so a loss is confirmed
   * even where these calls cannot be traced. Default: what each server's facts state.
   */
  readonly fsyncOnly?: boolean;
  /**
   * Compose only: by service, the data directories that get a volume if they have none. A path is
   * absolute, or starts with `./` for the container's working directory.
   */
  readonly directories?: Readonly<Record<string, readonly string[]>>;
  /** Servers only: glob patterns of the files to damage. Default: those written during the run. */
  readonly files?: readonly string[];
}

/** The workloads and the client of a system. */
export interface ServedDefinition<W extends WorkloadName> {
  /** The supported workloads. The first is the default. */
  readonly workloads: readonly W[];
  /** Those of `workloads` that share the scenarios of `--level scenarios`. Default: the first. */
  readonly gateWorkloads?: readonly NoInfer<W>[];
  /**
   * Creates one client, with the functions that perform each workload's operations. Called again to
   * replace a client whose operation had an indeterminate result.
   */
  readonly client: (context: ClientLinks) => ClientDefinition<W> | Promise<ClientDefinition<W>>;
}

/** A system without a client. The `recovery` workload tests whether it recovers from faults. */
export interface UnservedDefinition {
  readonly workloads?: never;
  readonly gateWorkloads?: never;
  readonly client?: never;
}

/** A client: for each workload, the functions that perform its operations. */
export type ClientDefinition<W extends WorkloadName> = {
  readonly [Name in W]: Name extends keyof WorkloadClients
    ? WorkloadClients[Name]
    : Readonly<Record<string, (...words: never[]) => unknown>>;
} & {
  /** Returns a digest of the data on the home node. It needs `copies: { digest: true }`. */
  readonly copyDigest?: (call: Call) => Answer<Json>;
  /** Closes the client's connections. */
  readonly close?: () => void;
};

/** A hosted node: code for `NodeEnv`. Runs in Docker, as a process, or in the simulator. */
export interface ProgramDefinition {
  /** The file that exports it: `import.meta.url`. */
  readonly module: string;
  readonly create: CreateProgram;
}

/**
 * A program that uses Maelstrom's protocol: one JSON message per line on stdin and stdout. Created
 * by `maelstrom`.
 */
export interface SpeakerDefinition {
  readonly speaks: 'maelstrom';
  /** A path, or a name to look up in PATH. If null, each run must pass `--binary`. */
  readonly program: string | null;
  readonly argsOf: (options: JsonObject) => readonly string[];
  /** Returns the messages to send to a node after `init`, each time it starts. */
  readonly greetings: (place: SpeakerPlace) => readonly Body[];
  /** Returns the latency between two nodes, in milliseconds. Called for each message. */
  readonly latencyMs: (options: JsonObject, random: Random) => number;
}

/** Services of a Compose file, used as nodes. Created by `compose`. */
export interface ComposeDefinition {
  /** A path relative to the config file, a list of paths to merge, or a Compose file's content. */
  readonly compose: string | readonly string[] | object;
  /** Services to leave out, together with every dependency on them. */
  readonly without?: readonly string[];
  /** The services that are nodes. Other services also run, but faults do not target them. */
  readonly services?: readonly string[];
  /**
   * The node services that clients use and that `status` is called for. Default: all, or with
   * `actions` the choice of `ordeal init`.
   */
  readonly clientServices?: readonly string[];
  /** Ports that other nodes use. Clients use one by default only if there is no other. */
  readonly peers?: readonly number[];
}

/** Nodes that are already running, for `--runtime attach`. It has either `nodes` or `kubernetes`. */
export interface AttachDefinition {
  readonly attach: {
    /** `HOST` or `HOST:PORT` by node name. `PORT` replaces the first of `ports`. */
    readonly nodes?: Readonly<Record<string, string>>;
    /** The pods of a selector. */
    readonly kubernetes?: PodsDefinition & { readonly namespace: string };
    /** The ports that clients use. They get the same names as the ports of a Compose service. */
    readonly ports: readonly number[];
  };
}

/** The pods that are a system's nodes. In the order of their names, they are `n1`, `n2` … */
export interface PodsDefinition {
  /** The kubectl context. There is no default. */
  readonly context: string;
  /** A label selector, such as `app=db`. */
  readonly selector: string;
  /** How many pods the selector must match. Default: 3. */
  readonly count?: number;
  /** The server's container. Default: the pod's default container. */
  readonly container?: string;
  /** The image of Ordeal's agent. Default: `ordeal-agent:latest`. */
  readonly agentImage?: string;
}

/** Pods that a command deploys into a fresh namespace for each cluster. */
export interface KubernetesDefinition {
  readonly kubernetes: PodsDefinition & {
    /**
     * A shell command, which runs in the config's directory. Its default context and namespace are
     * those of the run. It may contain `{namespace}` and `{context}`.
     */
    readonly deploy: string;
    /** The ports that clients use. They get the same names as the ports of a Compose service. */
    readonly ports: readonly number[];
    /** Permits one pod on each machine that sees its processes. Crashes and pauses need it. */
    readonly hostPID?: boolean;
    /** The Service through which clients connect. Default: they connect to each pod. */
    readonly service?: string;
  };
}

/** The information available about a node before it starts. */
export interface NodePlace {
  /** `n1`, `n2` … */
  readonly id: NodeId;
  /** The nodes of the initial cluster. */
  readonly nodes: readonly NodeId[];
  /** Only for a node that a membership change adds: the members at that time, without itself. */
  readonly joining?: readonly NodeId[] | undefined;
  /** The name of the version to start, if the system lists `versions`. */
  readonly version?: string | undefined;
  /** Returns the address at which other nodes reach `node`. */
  host(node: NodeId): string;
  /**
   * Returns the path of a directory that persists across kills and restarts of this node. `name` is
   * a name, or an absolute path inside an image.
   */
  data(name: string): string;
  readonly options: JsonObject;
  readonly runtime: ServerRuntime;
  /** The node's incarnation: 1 at first, 2 after it is killed and restarted, and so on. */
  readonly life: number;
}

/** One node: what it runs, and where it listens. */
export type NodeDefinition = ProcessDefinition & {
  /**
   * The ports that clients use, by name. The first must accept connections once the node is up. The
   * optional `peers` lists ports that only other nodes use.
   */
  readonly ports: Ports;
  /** Additional processes that share the node's network, such as a sidecar or a sentinel. */
  readonly sidecars?: Readonly<Record<string, ProcessDefinition>>;
};

/** Port numbers, keyed by names that you choose. */
export type Ports = { readonly peers?: number | readonly number[] } & {
  readonly [name: string]: number | readonly number[] | undefined;
};

/** A program and its startup settings. */
export interface ProcessDefinition {
  /**
   * `image(…)`, `build(…)`, `debian(…)`, `nodeProgram(…)` or `command(…)`. Given a list, a run uses
   * the first source that it can start.
   */
  readonly run: Source | readonly Source[];
  /** The program's arguments. */
  readonly args?: readonly string[];
  /** Environment variables. Their values are not stored with runs. */
  readonly env?: Readonly<Record<string, string>>;
  /** Files to write before startup, keyed by absolute path. Contents are not stored with runs. */
  readonly files?: Readonly<Record<string, string>>;
  /** The user to run as. Default: the image's user. A `command(…)` never runs as root. */
  readonly user?: string;
  /** The memory limit, such as `512MiB`. Units: B, KiB, MiB, GiB, TiB. Default: no limit. */
  readonly memory?: string;
  /** The signal and grace period for a graceful shutdown. Default: SIGTERM and 10 s. */
  readonly stop?: { readonly signal?: string; readonly graceMs?: number };
}

/**
 * Access to the cluster's nodes. The `node` arguments default to `home`: the node whose status is
 * being queried, or a client's preferred node. Clients are distributed across the nodes.
 */
export interface Links {
  readonly home: NodeId;
  readonly nodes: readonly NodeId[];
  /** Returns the address of the named port. */
  address(port: string, node?: NodeId): Address;
  /** Returns `http://host:port` for the named port. */
  url(port: string, node?: NodeId): string;
  /** Returns the options for a TLS connection to a node. Set by `withTls`. */
  readonly tls?: ((node?: NodeId) => TlsOptions) | undefined;
  /** All addresses, by node and port name, in definition order. */
  readonly addresses: Readonly<Record<NodeId, Readonly<Record<string, Address>>>>;
  /**
   * For hosted nodes: sends a message and resolves to the reply. Rejects if there is no reply or
   * an error reply. A definite error counts as `fail`.
   */
  request(body: Body, node?: NodeId): Promise<Body>;
  /** The values of the system's options, with defaults applied. */
  readonly options: JsonObject;
  /**
   * For clients: records that the current operation goes to this node, which need not be `home`.
   * It also accepts the address at which other nodes reach the node.
   */
  readonly routedTo?: (node: NodeId) => void;
}

/**
 * Keeps values out of the files and the output of a run. Ordeal's own links always have these
 * functions, but links that a user's test constructs may not.
 */
export interface SecretLinks {
  /** Declares a secret, such as a session token. Call it as soon as the value is known. */
  conceal(value: string): void;
  /** Replaces the secrets in a message. Call it before shortening the message, and not on results. */
  redact(text: string): string;
}

/**
 * Access to the nodes for hooks such as `setup`, `status` and custom faults. `address`, `url`,
 * `addresses[name]` and `exec` also accept a long-running Compose service that is not a node.
 */
export interface HookLinks extends Links, Partial<SecretLinks> {
  /** `nodes`, and also the spares and the removed nodes of a run with membership changes. */
  readonly allNodes: readonly NodeId[];
  /** Returns the address at which other nodes reach a node, as `host` in `node()` does. */
  host(node?: NodeId): string;
  /**
   * Runs a command such as `['redis-cli', 'bgsave']` on a node, and resolves to its output. Rejects
   * if the exit code is not 0. `onStderr` receives its error output when it has ended. Not
   * available for hosted nodes.
   */
  exec(argv: readonly string[], node?: NodeId, onStderr?: (text: string) => void): Promise<string>;
}

/**
 * A custom fault: an action on a node that the system must tolerate, such as a compaction, a
 * snapshot or a leadership transfer.
 */
export interface NemesisDefinition {
  /** Lower-case letters, digits and hyphens. */
  readonly name: string;
  /** One line, lower case. */
  readonly summary?: string;
  /** The range of the fault's duration, in milliseconds. Default: 500 to 2,000. */
  readonly durationMs?: { readonly minimum: number; readonly maximum: number };
  /**
   * Chooses the targets (default: one random node) and an optional value for the other functions.
   * Make all random choices here.
   */
  readonly draw?: (random: Random) => { readonly targets?: Target; readonly value?: Json };
  /**
   * Injects the fault on one node. The return value is stored with the run as JSON. Throwing means
   * that the fault was not injected.
   */
  readonly inject: (node: HookLinks, call: FaultCall) => unknown;
  /** Set it if a leader with this fault is replaced. A run then opens with it, with the value null. */
  readonly deposesLeader?: boolean;
  /** Undoes the fault. Not needed for a fault that ends by itself. */
  readonly heal?: (node: HookLinks, call: FaultCall) => Promise<void> | void;
  /** Whether the fault took effect on the node. By default, it did unless `inject` threw. */
  readonly evidence?: (node: HookLinks, call: FaultCall) => Promise<boolean> | boolean;
}

/** The argument passed to a custom fault's functions. */
export interface FaultCall {
  /** The value returned by `draw`, or null if there is none. */
  readonly value: Json;
  /** Aborted when the result is no longer needed. */
  readonly signal: AbortSignal;
}

/** The context passed to a client when it is created. */
export interface ClientLinks extends Links, Partial<SecretLinks> {
  readonly process: number;
  /** The workload that the client will run. */
  readonly workload: Workload;
  /** The directory of the config file. */
  readonly folder: string;
  readonly run: ClientRun;
  /** Access to all nodes that bypasses faults on clients' connections, until `signal` aborts. */
  inspect(signal: AbortSignal): Promise<HookLinks>;
}

/** Queries the status of `node.home`. Returning null or throwing means that the node is down. */
export type StatusHook = (
  node: HookLinks,
  signal: AbortSignal,
) => Promise<StatusAnswer | null> | StatusAnswer | null;

/** The status that a node reports. */
export interface StatusAnswer {
  /** One of the system's roles. */
  readonly role: string;
  /** The leader, if the node knows it. A leader whose role has another name reports itself. */
  readonly leader?: NodeId | null;
  /** In a sharded cluster, a name that the leader of a shard shares with its replicas. */
  readonly shard?: string;
  /** For a node in several shards or groups: its role in each, by name. */
  readonly shards?: Readonly<Record<string, string>>;
  /** Additional data to display. */
  readonly details?: JsonObject;
  readonly targets?: Readonly<Record<string, NamedTarget>>;
}
