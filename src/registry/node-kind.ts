// What the harness may know about the kind of a system's nodes.

import { assert } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { Deployment } from '../runtime/deployment/deployment.ts';
import type {
  NodeKind,
  RestartPolicy,
  ServerImplementation,
  ServerRuntime,
} from '../runtime/implementation.ts';
import { nodeNames, usualNodes } from '../system/node-names.ts';
import type { System } from '../system/system.ts';

/** Whether the nodes are servers, which clients and hooks reach over sockets. */
export function hasServers({ implementation }: System): boolean {
  return implementation.kind === 'server';
}

/** Whether the nodes are servers or Maelstrom programs, as opposed to programs for `NodeEnv`. */
export function hasOrdinaryPrograms({ implementation }: System): boolean {
  return implementation.kind !== 'program';
}

/** How the servers of a system are described. Requires `hasServers`. */
export function serversOf({
  implementation,
}: System): Pick<ServerImplementation, 'helpers' | 'subnets'> {
  assert(implementation.kind === 'server', 'the nodes are servers');
  return implementation;
}

/** The fields of a request or a spec on which the description of a node may depend. */
export interface NodeRequest {
  readonly nodes: number;
  readonly names?: readonly string[];
  readonly options: JsonObject;
}

/** The nodes of a run, for a runtime to inspect. Without a run, the system's defaults apply. */
export function nodeKindOf({ implementation, nodes }: System, run?: NodeRequest): NodeKind {
  if (implementation.kind !== 'server') return implementation;
  if (run === undefined) return { ...implementation, nodes: usualNodes(nodes), options: {} };
  const names = run.names ?? nodes.names?.(run.nodes) ?? nodeNames(run);
  return { ...implementation, nodes: names, options: run.options };
}

/** Null if the nodes are not servers. */
export function deploymentFor(
  system: System,
  run: NodeRequest & { readonly runtime: ServerRuntime },
): Deployment | null {
  const kind = nodeKindOf(system, run);
  return kind.kind === 'server' ? new Deployment(kind, run.runtime) : null;
}

/** The policy that a Compose file sets for a node or a helper. */
export function restartPolicyOf(
  { implementation }: System,
  node: string,
): RestartPolicy | undefined {
  return implementation.kind === 'server' ? implementation.restartPolicies?.[node] : undefined;
}

export function isHelper({ implementation }: System, node: string): boolean {
  return implementation.kind === 'server' && implementation.helpers?.includes(node) === true;
}

/** See `ServerImplementation.possibleJobs`. */
export function isPossibleJob({ implementation }: System, node: string): boolean {
  return implementation.kind === 'server' && implementation.possibleJobs?.includes(node) === true;
}

/** See `ServerImplementation.stockServers`. */
export function isStockServer({ implementation }: System, node: string): boolean {
  return implementation.kind === 'server' && implementation.stockServers?.includes(node) === true;
}

/** See `ServerImplementation.withoutVolumes`. */
export function lacksVolumes({ implementation }: System, node: string): boolean {
  return implementation.kind === 'server' && implementation.withoutVolumes?.includes(node) === true;
}

/** Whether a system has services that are not nodes. */
export function hasHelpers({ implementation }: System): boolean {
  return implementation.kind === 'server' && (implementation.helpers ?? []).length > 0;
}
