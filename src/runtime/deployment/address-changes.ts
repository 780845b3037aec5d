// Decides whether servers can move to new addresses. They must find each other by name.

import { CapabilityError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { ServerImplementation, ServerRuntime } from '../implementation.ts';
import type { Capability, ClusterSpec } from '../types.ts';
import { initialNodes, type LaunchSpec, possibleLaunches } from './launch-table.ts';

type Obstacle = Extract<Capability, { readonly available: false }>;

/** Stands for the address of any other node in a description (RFC 5737). */
const PEER_MARKER = '203.0.113.254';
/** Capabilities are requested before the nodes of a run are known. */
const EXAMPLE_NODES: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5'];

const FIXED: Obstacle = {
  available: false,
  reason: 'the services have fixed IP addresses',
  remedy: 'use the restart nemesis, or remove ipv4_address and use service names',
};
const CONFIGURED: Obstacle = {
  available: false,
  reason: "the nodes are configured with each other's IP addresses",
  remedy: 'use the restart nemesis, or configure the nodes with their names, such as n1',
};

/** Null if nothing is known to prevent a change of address. */
export function addressObstacle(
  implementation: ServerImplementation,
  runtime: ServerRuntime,
): Obstacle | null {
  try {
    return obstacleIn(implementation, { nodes: EXAMPLE_NODES, options: {} }, runtime);
  } catch {
    // A definition may reject the example. `checkAddressChanges` then decides.
    return null;
  }
}

/** Repeats the check with the nodes, options and versions of a run. Throws a `CapabilityError`. */
export function checkAddressChanges(spec: ClusterSpec, runtime: ServerRuntime): void {
  const { implementation, needs = [] } = spec;
  if (implementation.kind !== 'server' || !needs.includes('change-address')) return;
  const obstacle = obstacleIn(implementation, spec, runtime);
  if (obstacle === null) return;
  const message = `the nodes of ${spec.system} cannot change their addresses: ${obstacle.reason}`;
  throw new CapabilityError({ message, hint: obstacle.remedy });
}

function obstacleIn(
  implementation: ServerImplementation,
  spec: LaunchSpec & Pick<ClusterSpec, 'options'>,
  runtime: ServerRuntime,
): Obstacle | null {
  if ((implementation.subnets ?? []).length > 0) return FIXED;
  const common = { nodes: initialNodes(spec), options: spec.options, runtime, life: 1 };
  for (const id of spec.nodes) {
    // A node may know its own address, because it is described again for each incarnation.
    const host = (other: NodeId): string => (other === id ? '127.0.0.1' : PEER_MARKER);
    for (const launch of possibleLaunches(spec, id)) {
      const node = implementation.node({
        ...common,
        ...launch,
        id,
        host,
        data: (name) => `/${name}`,
      });
      if (JSON.stringify(node.processes).includes(PEER_MARKER)) return CONFIGURED;
    }
  }
  return null;
}
