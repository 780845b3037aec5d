// What a user writes in `ordeal.config.ts`: plain data with functions in it.

import type { WorkloadClients } from '../../workloads/client-types.ts';
import type { Workload } from '../../workloads/workload.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';
import type { Body, CreateProgram, NodeId } from '../node/types.ts';
import type { Target } from '../runtime/faults.ts';
import type {
  ServerRuntime,
  ServerSource as Source,
  SpeakerPlace,
} from '../runtime/implementation.ts';
import type { Address } from '../runtime/types.ts';
import type { ClientRun } from '../system/client-run.ts';
import type {
  Alert,
  Finding,
  Invariant,
  Moment,
  NamedTarget,
  PlantedBug,
  SystemOption,
} from '../system/system.ts';

/** The default export of a config file. */
export interface Config {
  readonly systems: readonly SystemDefinition[];
  /** Workloads of your own, besides those that come with Ordeal. */
  readonly workloads?: readonly Workload[];
}

/** The workloads that a system of yours can serve. */
export type WorkloadName = keyof WorkloadClients | (string & {});

/** A system of yours: how its nodes are started, and how clients talk to it. */
// biome-ignore lint/suspicious/noExplicitAny: `defineSystem` has typed it, for workloads of its own.
export type SystemDefinition<W extends WorkloadName = any> = ClusterDefinition &
  (ServedDefinition<W> | UnservedDefinition);

/** How its nodes are started, and how they are. */
export interface ClusterDefinition {
  /** Lower-case letters, digits and hyphens; `ordeal run NAME`. */
  readonly name: string;
  /** One line for `ordeal list` and reports. */
  readonly summary?: string;
  /** How many nodes a run starts unless `--nodes` says otherwise; 3 where it is absent. */
  readonly nodes?:
    | number
    | {
        readonly default: number;
        readonly minimum?: number;
        /** What so many are called; `n1`, `n2` … where it is absent. */
        readonly names?: (count: number) => readonly NodeId[];
      };
  /** Roles that `status` may tell of; faults can be aimed at them, and at the leader. */
  readonly roles?: readonly string[];
  /** npm packages that its functions load when they are called: `pg`. */
  readonly packages?: readonly string[];
  /** Describes one node, asked again for each of its lives; or the program that every node runs. */
  readonly node:
    | ((place: NodePlace) => NodeDefinition)
    | ComposeDefinition
    | ProgramDefinition
    | SpeakerDefinition;
  /**
   * Asks one node how it is; null or a throw: it is not there. Without it a node is there when its
   * first port takes a connection.
   */
  readonly status?: (
    node: HookLinks,
    signal: AbortSignal,
  ) => Promise<StatusAnswer | null> | StatusAnswer | null;
  /** The time limit of `status`, in milliseconds; 400 by default. A slower node counts as down. */
  readonly statusTimeoutMs?: number;
  /**
   * Whether clients can be served, from what each node said; null for those that said nothing.
   * Without it: all nodes are there.
   */
  readonly ready?: (statuses: readonly (StatusAnswer | null)[]) => boolean;
  /**
   * Asks one server for the time by its own wall clock: milliseconds since the epoch, exact to a
   * few. With it the nemesis `clock` can be used, whose evidence it is.
   */
  readonly clock?: (node: HookLinks, signal: AbortSignal) => Promise<number>;
  /** Done once for a cluster, when all its nodes are there and before it must be ready. */
  readonly setup?: (cluster: HookLinks, signal: AbortSignal) => Promise<void> | void;
  /** What must hold for it to be obliged to serve, in a sentence. */
  readonly progress?: string;
  /** Which nodes suffice for that; `all` where it is absent. */
  readonly progressCore?: 'majority' | 'all';
  /**
   * What faults of a plan can lie in wait for: `{name: 'election', summary: 'a node leads', event:
   * 'logs elected leader'}`.
   */
  readonly moments?: readonly Moment[];
  /** Settings of its own: `--option NAME=VALUE`. */
  readonly options?: readonly SystemOption[];
  /**
   * Defects that a program puts in where `env.bugs` has their names: `--bug NAME`, and `ordeal
   * selftest` to see that each is found.
   */
  readonly bugs?: readonly PlantedBug[];
  /**
   * What is known of it, each with the run that shows it: `--finding NAME`, and `ordeal selftest
   * --findings` to see that it is still so.
   */
  readonly findings?: readonly Finding[];
  /**
   * What must hold inside of it at every moment, whether or not a client sees it: of what `status`
   * tells, and in the simulator of what a program's `inspect()` returns.
   */
  readonly invariants?: readonly Invariant[];
  /**
   * Where each node serves its metrics as Prometheus reads them: a port by its name, `/metrics`
   * unless said, and what the names of those begin with that are wanted; all where it is absent.
   */
  readonly metrics?: {
    readonly port: string;
    readonly path?: string;
    readonly only?: readonly string[];
  };
  /** What its operators are told by, for `ordeal observe`. */
  readonly alerts?: readonly Alert[];
  /** What a run breaks that names no nemesis; partition, kill and pause where it is absent. */
  readonly usualNemeses?: readonly string[];
  /**
   * `sequential`: generated faults mostly take turns, with time to recover between them. This suits
   * a system that any single fault stops. Default: `overlapping`.
   */
  readonly faultSchedule?: 'overlapping' | 'sequential';
  /** Faults that only this system can have: `--nemesis NAME`. */
  readonly nemeses?: readonly NemesisDefinition[];
}

/** What clients can ask of it. */
export interface ServedDefinition<W extends WorkloadName> {
  /** The workloads that it can serve; the first is the default. */
  readonly workloads: readonly W[];
  /**
   * Makes one client: for each workload the functions that perform its operations. Asked again
   * whenever an operation of the client before ended with nobody knowing what came of it.
   */
  readonly client: (context: ClientLinks) => ClientDefinition<W> | Promise<ClientDefinition<W>>;
}

/** No client: it is tested for whether it comes back after faults, by the workload `recovery`. */
export interface UnservedDefinition {
  readonly workloads?: never;
  readonly client?: never;
}

/** By workload: the functions that perform its operations. */
export type ClientDefinition<W extends WorkloadName> = {
  readonly [Name in W]: Name extends keyof WorkloadClients
    ? WorkloadClients[Name]
    : Readonly<Record<string, (...words: never[]) => unknown>>;
} & {
  /** Ends its connections. */
  readonly close?: () => void;
};

/** A node program over `NodeEnv`: runs in docker and process, and in virtual time. */
export interface ProgramDefinition {
  /** The file that exports it: `import.meta.url`. */
  readonly module: string;
  readonly create: CreateProgram;
}

/**
 * A program that speaks Maelstrom's protocol: a line of JSON for each message, on its stdin and its
 * stdout. Made by `maelstrom`.
 */
export interface SpeakerDefinition {
  readonly speaks: 'maelstrom';
  /** A path, or a name that is looked up in PATH; null: each run names it by `--binary`. */
  readonly program: string | null;
  readonly argsOf: (options: JsonObject) => readonly string[];
  /** What a node is told after `init`, in each of its lives. */
  readonly greetings: (place: SpeakerPlace) => readonly Body[];
  /** How long a message between two nodes takes, milliseconds; drawn for each. */
  readonly latencyMs: (options: JsonObject, random: Random) => number;
}

/** Services of a Compose file as nodes. Made by `compose`. */
export interface ComposeDefinition {
  /** A path from the config file's folder, a list of paths to merge, or a project already read. */
  readonly compose: string | readonly string[] | object;
  /** Services to leave out, together with every dependency on them. */
  readonly without?: readonly string[];
  /** The services that are nodes; others run beside them, and no fault hits them. */
  readonly services?: readonly string[];
  /** The nodes' services that clients use, and that `status` is called for; absent: all. */
  readonly clientServices?: readonly string[];
  /** Ports that other nodes use. Clients use one by default only if there is no other. */
  readonly peers?: readonly number[];
}

/** What is known of a node before it is started. */
export interface NodePlace {
  /** `n1`, `n2` … */
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  /** The address under which the nodes reach a node. */
  host(node: NodeId): string;
  /**
   * The path of a folder that outlives kills and restarts of this node: a name, or an absolute path
   * inside an image.
   */
  data(name: string): string;
  readonly options: JsonObject;
  readonly runtime: ServerRuntime;
  /** 1 for its first life, 2 after it was killed and started again … */
  readonly life: number;
}

/** One node: what it runs, and where it listens. */
export type NodeDefinition = ProcessDefinition & {
  /**
   * Ports that clients use, by name; the first must take connections once the node is there.
   * `peers` is optional, and lists ports that only other nodes use.
   */
  readonly ports: Ports;
  /** Further processes of the same node, in the same network: a sidecar, a sentinel. */
  readonly sidecars?: Readonly<Record<string, ProcessDefinition>>;
};

/** Numbers of ports, by names of your own. */
export type Ports = { readonly peers?: number | readonly number[] } & {
  readonly [name: string]: number | readonly number[] | undefined;
};

/** A program and what it is started with. */
export interface ProcessDefinition {
  /**
   * `image(…)`, `build(…)`, `debian(…)` or `command(…)`; of several, a run takes the first that it
   * can start.
   */
  readonly run: Source | readonly Source[];
  readonly args?: readonly string[];
  /** Values are not stored with runs. */
  readonly env?: Readonly<Record<string, string>>;
  /** Files to write before it starts: content by absolute path. Contents are not stored. */
  readonly files?: Readonly<Record<string, string>>;
  /** Whom it runs as. Absent: whom its image says; a command never runs as root. */
  readonly user?: string;
  /** `512MB`; without it there is no limit. */
  readonly memory?: string;
  /** How it is asked to end by itself. Absent: SIGTERM, and 10 s to do so. */
  readonly stop?: { readonly signal?: string; readonly graceMs?: number };
}

/**
 * Ways to the nodes from here. Where no node is named, the one at `home` is meant: the node that is
 * asked for its status, or the one that a client prefers; clients are spread over the nodes.
 */
export interface Links {
  readonly home: NodeId;
  readonly nodes: readonly NodeId[];
  /** Of a port by its name. */
  address(port: string, node?: NodeId): Address;
  /** `http://host:port`. */
  url(port: string, node?: NodeId): string;
  /** All addresses, by node and by port, in the order in which they are defined. */
  readonly addresses: Readonly<Record<NodeId, Readonly<Record<string, Address>>>>;
  /**
   * Of nodes that are programs: sends a message and resolves to the reply. Rejects where there is
   * none, or an error; one that is definite counts as `fail`.
   */
  request(body: Body, node?: NodeId): Promise<Body>;
  /** The system's own settings, with their defaults. */
  readonly options: JsonObject;
}

/** For what is done to nodes, rather than asked of them by clients. */
export interface HookLinks extends Links {
  /**
   * Runs a command where a node runs, `['redis-cli', 'bgsave']`, and resolves to what it printed.
   * Rejects where it ends with another code than 0. Not for programs.
   */
  exec(argv: readonly string[], node?: NodeId): Promise<string>;
}

/**
 * A fault of your own: something that is done to a node, and that the system has to bear. Compact
 * it, have it take a snapshot, make another node lead.
 */
export interface NemesisDefinition {
  /** Lower-case letters, digits and hyphens. */
  readonly name: string;
  /** One line, lower case. */
  readonly summary?: string;
  /** How long one lasts, milliseconds; 500 to 2,000 where it is absent. */
  readonly durationMs?: { readonly minimum: number; readonly maximum: number };
  /**
   * Whom it hits, one node at random where it is absent; and a value for the functions, where they
   * need one. Everything random is to be drawn here.
   */
  readonly draw?: (random: Random) => { readonly targets?: Target; readonly value?: Json };
  /**
   * Does it to one node. What it gives back, as JSON, is kept with the run; a throw: it was not
   * done.
   */
  readonly inject: (node: HookLinks, call: FaultCall) => unknown;
  /** Undoes it; not needed for what is over by itself. */
  readonly heal?: (node: HookLinks, call: FaultCall) => Promise<void> | void;
  /** Whether the node shows it; without this, a fault that did not throw took effect. */
  readonly evidence?: (node: HookLinks, call: FaultCall) => Promise<boolean> | boolean;
}

/** What a function of a fault is called with. */
export interface FaultCall {
  /** As `draw` gave it; null where it gave none. */
  readonly value: Json;
  /** Aborted once nobody waits for it any more. */
  readonly signal: AbortSignal;
}

/** Of one client. */
export interface ClientLinks extends Links {
  readonly process: number;
  /** What it will be asked for. */
  readonly workload: Workload;
  /** Where the config file is. */
  readonly folder: string;
  readonly run: ClientRun;
  /** Access to all nodes that bypasses faults on clients' connections, until `signal` aborts. */
  inspect(signal: AbortSignal): Promise<HookLinks>;
}

/** What a node says of itself. */
export interface StatusAnswer {
  /** One of the system's roles. */
  readonly role: string;
  /** Whom it follows, where it knows; itself, if it leads under another name. */
  readonly leader?: NodeId | null;
  /** Anything else that is worth showing. */
  readonly details?: JsonObject;
  readonly targets?: Readonly<Record<string, NamedTarget>>;
}
