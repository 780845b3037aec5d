// How a server's facts recognise the services of a Compose file.

import type { JsonObject } from '../../base/json.ts';

/** A Compose service or the container of a pod, as the facts of a server see it. */
export interface ServiceView {
  readonly name: string;
  /** The image without registry, namespace, version and a vendor's additions; for a build, its base image. */
  readonly image: string;
  /** The namespace of that image; empty if it has none. Every copy of a Bitnami image has `bitnami`. */
  readonly publisher: string;
  /** The tag of that image; empty if it has none. */
  readonly tag: string;
  readonly isBuilt: boolean;
  /** Its entry point and command. */
  readonly words: readonly string[];
  /** The file name of the first word; empty if the image decides. */
  readonly program: string;
  readonly env: Readonly<Record<string, string>>;
  readonly ports: readonly number[];
  readonly replicas: number;
  /** The names under which other services reach it. */
  readonly hosts: readonly string[];
  /** Its command, and the scripts that the command runs. Its variables are expanded. */
  readonly script: string;
  /** The command of its health check, which sometimes also forms the cluster. */
  readonly healthcheck: string;
  /** Its mounted or copied config files and scripts, without comments, by container path. */
  readonly files: Readonly<Record<string, string>>;
  /** Its command, a line for each variable, and the text of its mounted config files and scripts. */
  readonly settings: string;
  /** The first of these variables that is not empty. `NAME_FILE` may lead to a secret. */
  variable(...names: readonly string[]): string | undefined;
  /** The value of the first of these flags in `script`, as in `flag('--port', '-p')`. */
  flag(...names: readonly string[]): string | undefined;
}

/** The rules for the services of one server. Each pattern matches a whole name, from `^` to `$`. */
export interface ServiceFacts {
  /** Its images. Ordeal adds the usual editions, such as `-server`, `-cluster` and `cp-`. */
  readonly images: RegExp;
  /** The programs that run the server, in any image. */
  readonly programs?: RegExp;
  /** Variables that only the server reads, never its clients. */
  readonly variables?: RegExp;
  /** Its command-line tools and dashboards: programs and images. */
  readonly tools?: RegExp;
  /** Its own proxies: programs, images and service names. */
  readonly proxies?: RegExp;
  /** The usual ports of a proxy in front of it. Without them, clients use the members themselves. */
  readonly proxyPorts?: readonly number[];
  /** Ports that do not speak the clients' protocol, such as a console. `peers` need no mention. */
  readonly otherPorts?: readonly number[];
  /** Matches a setting of an application that keeps its data in this server. */
  readonly usedBy?: RegExp;
  /** Whether other servers use it for elections and metadata. */
  readonly coordinates?: boolean;
  /** The syntax of its `conf`, `config` and `cfg` files, by extension. Default: that of a shell. */
  readonly comments?: Readonly<Record<string, CommentSyntax>>;
  /** Describes a service that one of the patterns has matched. Default: a data node. */
  readonly describe?: (service: ServiceView) => ServicePart;
  /** Describes the services of one variant and cluster. `all` includes the project's jobs. */
  readonly group?: (members: readonly ServiceView[], all: readonly ServiceView[]) => GroupTraits;
  /** The driver's login. `user` is the config's choice. The first member with a password decides. */
  readonly login?: (
    service: ServiceView,
    all: readonly ServiceView[],
    user?: string,
  ) => ServiceLogin;
  /**
   * Selects the advice that `ordeal init` prints, as the driver's `advice` does for a running cluster.
   * `client` has the settings that `init` writes.
   */
  readonly predict?: (
    members: readonly ServiceView[],
    all: readonly ServiceView[],
    client: JsonObject,
  ) => Readonly<Record<string, string | boolean | undefined>>;
  readonly defaults?: ServiceDefaults;
}

/** The comments of a file format. Lines that begin with `#`, `//` or `-- ` are always removed. */
export interface CommentSyntax {
  /** Matches a whole comment. */
  readonly comment: RegExp;
  /** Matches text in which no comment begins, such as a quoted string. */
  readonly literal?: RegExp;
}

/** A sentinel holds no data, and elects the leader of other nodes. A witness votes in their group. */
export type ServiceKind = 'data' | 'witness' | 'sentinel' | 'proxy' | 'tool';

/** The part that one service plays. */
export interface ServicePart {
  /** Default: `proxy` or `tool` if those patterns match, and otherwise `data`. */
  readonly kind?: ServiceKind | undefined;
  /** Separates the groups of one server, such as `controller`. Default: the server's name. */
  readonly variant?: string | undefined;
  /** The name that it gives its group, such as that of a replica set. */
  readonly cluster?: string | undefined;
  /**
   * Whether its settings show replication. Beside an application, a group needs such evidence.
   * `always` is for servers of which a project rarely has several independent ones.
   */
  readonly isClustered?: boolean | 'always' | undefined;
  /** Whether all such services are one group, which a run splits into its shards. */
  readonly isSharded?: boolean | undefined;
  /** The clients' ports that its settings state, the main one first. Invalid values are skipped. */
  readonly ports?: readonly (number | string | undefined)[] | undefined;
  /** Its port if the settings state none; null if it serves no client. Default: the server's. */
  readonly usualPort?: number | null | undefined;
  /**
   * Absolute, or relative to the working directory. Each must exist in the image, or the server must be
   * able to write to a new one.
   */
  readonly dataDirectories?: readonly string[] | undefined;
  /** The working directory of its stock image. Default: `/`. */
  readonly workingDirectory?: string | undefined;
}

/** What `ordeal init` writes for a group. */
export interface GroupTraits {
  /** Default: the variant. */
  readonly name?: string | undefined;
  /** The servers or variants that can elect its leader. */
  readonly electedBy?: readonly string[] | undefined;
  readonly topology?: 'leaderless' | undefined;
  /** Undefined if the files do not show it. */
  readonly automaticFailover?: boolean | undefined;
  /** Whether a replica that has lost all of its data safely copies it from its peers, without an operator. */
  readonly rejoinsEmpty?: boolean | undefined;
  /** The services that belong to it, if the others neither hold data nor vote. Default: all. */
  readonly members?: readonly ServiceView[] | undefined;
  /** Default: all members. */
  readonly voters?: readonly ServiceView[] | undefined;
  /** Further witnesses, such as those that a job configures. */
  readonly witnesses?: readonly ServiceView[] | undefined;
  /** Whether it holds only metadata, so that another group is the main one. */
  readonly isMetadata?: boolean | undefined;
  /** False if the driver cannot request the status of its members. */
  readonly hasStatus?: boolean | undefined;
  /** Whether clients also connect to the group that elects its leader. */
  readonly clientsUseElector?: boolean | undefined;
}

/** Settings of the client, such as `user`, `password` and `database`. They are never stored. */
export type ServiceLogin = Readonly<Record<string, string | undefined>>;

/**
 * The rules for what a config omits. Existing configs depend on them, so they must not grow, and a
 * new server needs none. Their views show only the Compose file: a build has no `image`.
 */
export interface ServiceDefaults {
  /** The stock images. They get the server's ports, and their first start counts as synced. */
  readonly images?: readonly string[];
  /** The ports that have a name in every config. Any other is called `port-N`. */
  readonly portNames?: Readonly<Record<string, number>>;
  /** Whether a service runs the server, whatever its image is. */
  readonly runs?: (service: ServiceView) => boolean;
  /** Whether a service may run the server, given that the config names its client. */
  readonly mayRun?: (service: ServiceView) => boolean;
  /** Whether a group of such services gets the driver's status, besides `images` and `runs`. */
  readonly hasStatus?: (service: ServiceView) => boolean;
  readonly kind?: (service: ServiceView) => ServiceKind | undefined;
  /** Among several stores, the highest rank gets the requests: 1 to 4. Default: 2, or 3 with a status. */
  readonly rank?: (service: ServiceView) => number | undefined;
  /** The ports of an image for which the file lists none. */
  readonly ports?: (service: Pick<ServiceView, 'image' | 'words'>) => readonly number[] | undefined;
  /** A command that names one of the `tools` and none of the `servers` is not a node. */
  readonly words?: { readonly tools: readonly string[]; readonly servers: readonly string[] };
  /** The nodes of a system that names only the client, if no service has a stock image. */
  readonly isNode?: (service: ServiceView) => boolean;
  /**
   * When a system without groups gets the status of its client. Default: if clients reach a server.
   * Only with this rule does a group get the driver's status although the config does not name it.
   */
  readonly status?: 'always' | 'if-replicated' | 'if-replicated-or-required';
  /** Replaces `automaticFailover` of `group`. `servers` includes those that elect the leader. */
  readonly failover?: (
    servers: readonly ServiceView[],
    all: readonly ServiceView[],
  ) => boolean | undefined;
  /** The rules for `sql`, `mongo` and `redis` steps. */
  readonly steps?: {
    /** Matches the start of an image's name. */
    readonly images: RegExp;
    /** Matches a variable that a server has, but not its proxy. */
    readonly variables?: RegExp;
    readonly login: (service: ServiceView, user?: string) => ServiceLogin;
    /** Services with the same result are tried in turn, because any of them may be the primary. */
    readonly cluster?: (service: ServiceView) => string | undefined;
    /** The database that the other services use on this server. */
    readonly database?: (service: ServiceView, all: readonly ServiceView[]) => string | undefined;
  };
}
