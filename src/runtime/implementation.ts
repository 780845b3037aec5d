// How the nodes of a system come to life: declared by the system, read by runtimes, and passed on
// unseen by everybody between them.

import type { JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { Body, CreateProgram, NodeId } from '../node/types.ts';
import type { Attachment } from './attachment.ts';

export type Implementation = ProgramImplementation | ServerImplementation | SpeakerImplementation;

/** As much as a runtime must know to say what it can do to such nodes. */
export type NodeKind = { readonly kind: 'program' } | RequestedServers | SpeakerImplementation;

/** Servers, with the nodes and options of a run. The fields are those of `ClusterSpec`. */
export interface RequestedServers extends ServerImplementation {
  readonly nodes: readonly NodeId[];
  readonly options: JsonObject;
  readonly spares?: readonly NodeId[];
  readonly versions?: readonly string[];
}

/** A program over `NodeEnv`, hosted by Ordeal: the same code in docker, process and sim. */
export interface ProgramImplementation {
  readonly kind: 'program';
  readonly create: CreateProgram;
  /**
   * Its clients' requests may arrive twice, the second time late and in another life of the node: a
   * simulation makes that happen. Absent: each arrives once, as over a connection.
   */
  readonly lateRequests?: true;
  /**
   * The program as one text that a node host loads (src/node/own-program.ts), for programs that do
   * not come with Ordeal. Rejects with an `InputError` where it cannot be made.
   */
  readonly packed?: () => Promise<string>;
}

/**
 * A program of anybody's that speaks Maelstrom's protocol: a line of JSON for each message, on its
 * stdin and its stdout.
 */
export interface SpeakerImplementation {
  readonly kind: 'speaker';
  /** A path, or a name that is looked up in PATH; null where the run has to say it. */
  readonly program: string | null;
  argsOf(options: JsonObject): readonly string[];
  /** What a node is told after `init`, in each of its lives. */
  greetings(place: SpeakerPlace): readonly Body[];
  /** How long a message between two nodes takes, milliseconds; drawn for each. */
  latencyMs(options: JsonObject, random: Random): number;
}

/** The information available for the startup messages of a Maelstrom node. */
export interface SpeakerPlace {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly options: JsonObject;
  /** The name of the workload. */
  readonly workload: string;
}

/** A server of anybody's, with sockets of its own. */
export interface ServerImplementation {
  readonly kind: 'server';
  /** Where the user says what a node runs: `ordeal.config.ts:12`. */
  readonly place?: string;
  /** Set if the nodes are already running, or are pods. They then have no processes to start. */
  readonly attachment?: Attachment;
  /** Describes one node, or helper; only `Deployment` calls it. */
  node(place: ServerPlace): ServerNode;
  /**
   * What runs beside the nodes, in the same network, and is hit by no fault: a proxy, a job that
   * prepares the database. Only in containers; absent: nothing.
   */
  readonly helpers?: readonly NodeId[];
  /**
   * The stand-ins for outside services, which are the first of `helpers`. They run in every runtime,
   * and faults may act on the links to them.
   */
  readonly stubs?: readonly { readonly id: NodeId; readonly host: string }[];
  /** Helpers that must exit with code 0 before the run starts, each within its time limit. */
  readonly jobs?: Readonly<Record<NodeId, { readonly timeoutMs?: number }>>;
  /** Helpers that could be either jobs or workers. The start does not wait for them. */
  readonly possibleJobs?: readonly NodeId[];
  /** The nodes that run the image of a well-known database, broker or proxy. */
  readonly stockServers?: readonly NodeId[];
  /** The services for which a Compose file declares no writable mount. */
  readonly withoutVolumes?: readonly NodeId[];
  /** The host names of services that are declared, but left out of the run. They do not resolve. */
  readonly absentHosts?: readonly string[];
  /** For nodes and helpers. A service without an entry has no policy. */
  readonly restartPolicies?: Readonly<Record<NodeId, RestartPolicy>>;
  /** A service without an entry is checked at once, and not on Docker's schedule. */
  readonly healthTimings?: Readonly<Record<NodeId, Partial<HealthTiming>>>;
  /** The start continues without these helpers if they fail. */
  readonly optionalHelpers?: readonly NodeId[];
  /** The IPv4 subnets, in CIDR notation, that the definition expects its nodes to be in. */
  readonly subnets?: readonly string[];
  /** Whether the system has a hook that returns a node's time. */
  readonly tellsTime?: boolean;
  /** See `ClientFacts.waitsOnWallClock`. */
  readonly waitsOnWallClock?: boolean;
}

/** When a service that exits by itself is started again, as with Compose's `restart`. */
export interface RestartPolicy {
  /** `on-failure`: unless its exit code was 0. */
  readonly when: 'always' | 'on-failure';
  /** The largest number of restarts. Default: no limit. */
  readonly attemptsMax?: number;
}

/** The runtimes that can run servers. Only `sim` uses virtual time. */
export type ServerRuntime = 'docker' | 'process' | 'sim' | 'attach' | 'kubernetes';

/** What is known of a node before it is started. */
export interface ServerPlace {
  readonly id: NodeId;
  /** The nodes of the initial cluster, in their order. */
  readonly nodes: readonly NodeId[];
  /** See `Launch`. */
  readonly joining?: readonly NodeId[] | undefined;
  /** Default: the system's first version, if it has any. */
  readonly version?: string | undefined;
  readonly runtime: ServerRuntime;
  /** 1 for its first life. */
  readonly life: number;
  readonly options: JsonObject;
  /** The address under which nodes reach a node. */
  host(node: NodeId): string;
  /**
   * The path of a folder that outlives the node's lives; a name, or an absolute path in an image.
   */
  data(name: string): string;
}

/** Changes to the first process of a server, for one start. */
export interface StartOverride {
  /** Replaces its arguments, or its Compose `command`. */
  readonly args?: readonly string[];
  /** Follows its arguments. */
  readonly extraArgs?: readonly string[];
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface ServerNode {
  /** Started together, in this order, and sharing the node's network. At least one. */
  readonly processes: readonly ServerProcess[];
  /** Where clients go, by name; the first is asked whether the node is up. */
  readonly ports: Readonly<Record<string, number>>;
  /** Paths in its container that each get a volume, like those of `data()`. `./` is its working directory. */
  readonly dataDirectories?: readonly string[];
  /** What the others call it, besides its id; absent: nothing. */
  readonly aliases?: readonly string[];
  /** What it calls itself; absent: its id. */
  readonly hostname?: string;
  /** Fixed IPv4 addresses at which the others must reach it. */
  readonly fixedAddresses?: readonly string[];
  /** The others reach it at these ports of their `hostGatewayNames`. */
  readonly publishedPorts?: readonly PublishedPort[];
  /** What must have come about before its first life begins; absent: nothing. */
  readonly after?: readonly Dependency[];
}

export interface PublishedPort {
  /** On the host. */
  readonly port: number;
  /** In the container. */
  readonly target: number;
  readonly protocol: 'tcp' | 'udp';
}

export interface PublishedEndpoint extends PublishedPort {
  /** The address that stands in for the host. */
  readonly host: string;
}

/** Of another node of the cluster, or of a helper. */
export interface Dependency {
  readonly on: NodeId;
  /** That it was started, that its health check is content, or that it ended with exit code 0. */
  readonly until: 'started' | 'healthy' | 'completed';
}

/** The schedule of a health check. The fields have the same meaning as in Docker. */
export interface HealthTiming {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly startPeriodMs: number;
  readonly startIntervalMs: number;
  readonly retries: number;
}

export interface ServerProcess {
  /** Unique within its node. */
  readonly name: string;
  /** The ways to start it; a runtime takes the first that it can. */
  readonly sources: readonly ServerSource[];
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Files that are written before it starts: content by absolute path. */
  readonly files: Readonly<Record<string, string>>;
  /** Whom it runs as; absent: whom its image says, and never root where it is a command. */
  readonly user?: string;
  /** Absent: no limit. */
  readonly memoryBytes?: number;
  readonly stop: GracefulStop;
  /** A command that ends with code 0 while it is well; absent: what its image says. */
  readonly healthcheck?: readonly string[];
  /** Absent: nothing beyond what every container gets. */
  readonly container?: ContainerSettings;
}

/** What only a container can be told. */
export interface ContainerSettings {
  /** In the place of the image's entry point, and of its usual command. */
  readonly entrypoint?: readonly string[];
  readonly workingDir?: string;
  readonly capAdd: readonly string[];
  readonly capDrop: readonly string[];
  readonly ulimits: readonly Ulimit[];
  /** Folders in memory: their options, by path. */
  readonly tmpfs: Readonly<Record<string, string>>;
  readonly mounts: readonly ServerMount[];
  /** Such as `linux/amd64`; absent: the engine's own. */
  readonly platform?: string;
  /** Whether an init process forwards signals and reaps children. */
  readonly hasInit?: boolean;
  /** The size of `/dev/shm`. */
  readonly shmBytes?: number;
  /** Further entries of `/etc/hosts`, each `name:address`. */
  readonly extraHosts?: readonly string[];
  /** Its names for the host. They lead to the `publishedPorts` of the run's services, and nowhere else. */
  readonly hostGatewayNames?: readonly string[];
  /** Whether the root file system is read-only. */
  readonly isReadOnly?: boolean;
  /** Namespaced kernel parameters. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** Security options that only restrict, such as `no-new-privileges:true`. */
  readonly securityOptions?: readonly string[];
  /** Whether the standard streams are a terminal. */
  readonly hasTerminal?: boolean;
  /** Whether stdin stays open, so that a program that reads it does not exit. */
  readonly hasOpenStdin?: boolean;
  /** Supplementary groups, by name or number. */
  readonly groups?: readonly string[];
  readonly domainName?: string;
  readonly macAddress?: string;
  readonly resolver?: ResolverSettings;
  /** The owners and modes of the process's `files`, by path. */
  readonly fileAccess?: Readonly<Record<string, FileAccess>>;
  /** Whether a missing image is an error. */
  readonly isNeverPulled?: boolean;
}

/** The name servers, search domains and options of `/etc/resolv.conf`. */
export interface ResolverSettings {
  readonly servers: readonly string[];
  readonly search: readonly string[];
  readonly options: readonly string[];
}

/** By default, a file belongs to root and every user can read it. */
export interface FileAccess {
  readonly uid?: number;
  readonly gid?: number;
  readonly mode?: number;
}

export type BuildSettings = NonNullable<
  Extract<ServerSource, { readonly kind: 'build' }>['settings']
>;

export interface Ulimit {
  readonly name: string;
  readonly soft: number;
  readonly hard: number;
}

/**
 * `volume`: shared by all who name it, and gone with the run. `path`: a file or folder of this
 * machine, which is only read. Neither: a folder of its own that outlives its lives.
 */
export interface ServerMount {
  readonly target: string;
  readonly volume?: string;
  readonly path?: string;
  /**
   * The real path of a file or folder of the project, which need not exist. Each run makes one
   * writable copy, shared by all mounts of it.
   */
  readonly copyOf?: string;
  /** Whether a new volume does not get the image's files at `target`. */
  readonly startsEmpty?: boolean;
  readonly isReadOnly?: boolean;
}

/** How a process is asked to end by itself. */
export interface GracefulStop {
  readonly signal: string;
  /** Whether the image's `STOPSIGNAL` overrides `signal`, as in Compose without `stop_signal`. */
  readonly prefersImage?: boolean;
  /** After this long it is killed. */
  readonly graceMs: number;
}

/** A program's source. Created by `image`, `build`, `debian`, `nodeProgram` and `command`. */
export type ServerSource =
  /** A Docker image, either local or pulled. */
  | {
      readonly kind: 'image';
      readonly name: string;
      /** The program to run. Default: the image's entry point. */
      readonly program?: string;
    }
  /** A Docker image built from a Dockerfile. */
  | {
      readonly kind: 'build';
      readonly dockerfile: string;
      /** The build context. Default: the Dockerfile's directory. */
      readonly context?: string;
      readonly args?: Readonly<Record<string, string>>;
      /** The build stage to stop at. Default: the last. */
      readonly target?: string;
      /** Settings for its `RUN` instructions. */
      readonly settings?: {
        /** Further entries of `/etc/hosts`, each `name:address`. */
        readonly extraHosts?: readonly string[];
        /** The size of `/dev/shm`. */
        readonly shmBytes?: number;
        /** Resource limits, such as `nofile`. */
        readonly ulimits?: readonly {
          readonly name: string;
          readonly soft: number;
          readonly hard: number;
        }[];
        /** Whether they have no network. */
        readonly isOffline?: boolean;
      };
    }
  /** An image assembled from Debian packages, with `program` as its entry point. */
  | {
      readonly kind: 'debian';
      readonly packages: readonly string[];
      /** An absolute path. */
      readonly program: string;
    }
  /** A Node.js program. Runtimes get the real, absolute path of its main module. */
  | { readonly kind: 'node'; readonly file: string }
  /** A program on this machine. */
  | { readonly kind: 'command'; readonly path: string };

/** What nodes are given to run in the place of what their definition says. */
export type GivenProgram = Extract<ServerSource, { readonly kind: 'image' | 'command' }>;
