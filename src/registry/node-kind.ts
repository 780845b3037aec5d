// What the harness may know about the kind of a system's nodes.

import { assert } from '../base/errors.ts';
import type { RestartPolicy, ServerImplementation } from '../runtime/implementation.ts';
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
}: System): Pick<ServerImplementation, 'node' | 'helpers' | 'subnets'> {
  assert(implementation.kind === 'server', 'the nodes are servers');
  return implementation;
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
