// Decides whether servers can move to new addresses. They must find each other by name.

import { CapabilityError } from '../../base/errors.ts';
import type { Capability, ClusterSpec } from '../types.ts';
import { type Deployment, PLANNED_NETWORK } from './deployment.ts';

type Obstacle = Extract<Capability, { readonly available: false }>;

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
const PLANNED_ADDRESSES = new RegExp(`${PLANNED_NETWORK.replaceAll('.', '\\.')}\\d+`, 'g');

/** Null if nothing is known to prevent a change of address. */
export function addressObstacle(deployment: Deployment): Obstacle | null {
  if ((deployment.services.subnets ?? []).length > 0) return FIXED;
  for (const { id, processes } of deployment.nodes.flatMap((one) => deployment.versionsOf(one))) {
    const addresses = JSON.stringify(processes).match(PLANNED_ADDRESSES) ?? [];
    // A node may know its own address, because it is described again for each incarnation.
    if (addresses.some((address) => address !== deployment.plannedAddress(id))) return CONFIGURED;
  }
  return null;
}

/** Repeats the check with the spares and versions of a plan. Throws a `CapabilityError`. */
export function checkAddressChanges({ system, needs }: ClusterSpec, deployment: Deployment): void {
  const obstacle = needs?.includes('change-address') ? addressObstacle(deployment) : null;
  if (obstacle === null) return;
  const message = `the nodes of ${system} cannot change their addresses: ${obstacle.reason}`;
  throw new CapabilityError({ message, hint: obstacle.remedy });
}
