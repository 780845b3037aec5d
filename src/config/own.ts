// What is known of a system of the user's own once its config file was read.

import type { Workload } from '../../workloads/workload.ts';
import type { JsonObject } from '../base/json.ts';
import type { HttpAccess } from '../clients/http/access.ts';
import type { ServerFacts } from '../clients/ready/server-facts.ts';
import type { ServiceView } from '../clients/ready/service-facts.ts';
import type { NodeId } from '../node/types.ts';
import type { Implementation, ServerProcess } from '../runtime/implementation.ts';
import type { NodeFiles } from '../runtime/types.ts';
import type { UnlistedServiceClaim } from '../system/claims.ts';
import type { System, SystemSource } from '../system/system.ts';
import type { UsedVariable } from '../system/variables.ts';
import type { SystemDefinition } from './definition.ts';
import type { ReadDefinition } from './groups/declared.ts';
import type { FoundFile } from './place-in.ts';

/** A definition that was found to be right, and what belongs to it. */
export interface OwnSystem {
  readonly definition: ReadDefinition;
  /** The config that contains the definition. */
  readonly file: FoundFile;
  readonly workloads: ReadonlyMap<string, Workload>;
  /** Null where it comes with Ordeal. */
  readonly source: SystemSource | null;
  readonly missingPackages: readonly string[];
  /** Where its config file is. */
  readonly folder: string;
  readonly implementation: Implementation;
  readonly nodes: System['nodes'];
  /** The nodes that clients use, and that `status` is called for; absent: all. */
  readonly clientNodes?: readonly NodeId[];
  /** With `groups`: narrows `clientNodes`, also for the nodes that `--nodes` adds. */
  readonly takesClients?: (node: NodeId) => boolean;
  /**
   * Compose only: whether `other` serves the same requests as `first`, whatever its ports are.
   * With `isCluster`, whether it would if the config declared a cluster.
   */
  readonly isSameKind?: (first: NodeId, other: NodeId, isCluster?: boolean) => boolean;
  /** Compose only: by service, the directories whose volumes would hold these files. */
  readonly directoriesFor?: (files: readonly NodeFiles[]) => ReadonlyMap<string, readonly string[]>;
  /** Compose only: the instances of the spare services. */
  readonly spares?: readonly NodeId[];
  /** Compose only: the instances of each service that is a node. */
  readonly instances?: ReadonlyMap<string, readonly NodeId[]>;
  /** Compose only: the services that run a node's server, but are not nodes. */
  readonly unlisted?: readonly UnlistedServiceClaim[];
  /** Compose only: the names and aliases of all services. */
  readonly hostNames?: readonly string[];
  /** Compose only: the other host names of one instance. */
  readonly aliasesOf?: (node: NodeId) => readonly string[];
  /** Compose only: whether a node runs this server, and not another with the same protocol. */
  readonly runs?: (node: NodeId, server: ServerFacts) => boolean;
  /** Compose only: the service of a node. */
  readonly serviceOf?: (node: NodeId) => {
    readonly view: ServiceView;
    readonly process: ServerProcess;
  };
  /** Compose only: whether a node differs between two versions. */
  readonly differs?: (node: NodeId, from: string, to: string) => boolean;
  /** What of its definition is not done, each with its place and why. */
  readonly notes: readonly string[];
  /** Present if it has an `http` setting, or is attached. */
  readonly http?: HttpAccess;
  /** The environment variables that its nodes use. */
  readonly variables?: readonly UsedVariable[];
  /** What a node is made of; nodes may be of several kinds. */
  readonly shapeOf: (node: NodeId, nodes: readonly NodeId[], options?: JsonObject) => NodeShape;
  /** Where an error was thrown in the user's files: `ordeal.config.ts:12:3`; null: not there. */
  readonly placeOf: (error: unknown) => string | null;
  /** Where the definition speaks of something: `ordeal.config.ts:12`. */
  readonly placeOfField: (...path: string[]) => string;
}

/** The part of a system that follows from its `node`. */
export type OwnNodes = Pick<
  OwnSystem,
  | 'implementation'
  | 'nodes'
  | 'notes'
  | 'shapeOf'
  | 'clientNodes'
  | 'takesClients'
  | 'isSameKind'
  | 'directoriesFor'
  | 'spares'
  | 'instances'
  | 'unlisted'
  | 'runs'
  | 'serviceOf'
  | 'differs'
  | 'hostNames'
  | 'aliasesOf'
  | 'variables'
>;

/** Names, in the order of the definition. */
export interface NodeShape {
  /** Ports that clients use. */
  readonly ports: readonly string[];
  /** Processes besides the first. */
  readonly sidecars: readonly string[];
  /** Where its service is described: `docker-compose.yml:12:3`; absent: the definition says it. */
  readonly place?: string;
}

/** Whether something other than Ordeal starts the nodes: they are attached, or deployed as pods. */
export function isExternal({ node }: Pick<SystemDefinition, 'node'>): boolean {
  return 'attach' in node || 'kubernetes' in node;
}

export const NODES_DEFAULT = 3;

/** How many nodes it has. */
export function nodeCount({
  nodes = NODES_DEFAULT,
}: Pick<SystemDefinition, 'nodes'>): System['nodes'] {
  if (typeof nodes === 'number') return { minimum: 1, default: nodes };
  const { minimum = 1, ...rest } = nodes;
  return { minimum, ...rest };
}
