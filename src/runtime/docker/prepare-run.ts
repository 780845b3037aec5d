// What the nodes of a run share, prepared before the first of them is created: the network, their
// addresses, and the copy of the project's files.

import { type AddressPlan, planAddresses } from '../deployment/address-plan.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { hostnameOf } from '../deployment/hostname.ts';
import type { LaunchSpec } from '../deployment/launch-table.ts';
import { withPlace } from '../deployment/server-capabilities.ts';
import { inVersion } from '../deployment/server-versions.ts';
import type { ServerProcess } from '../implementation.ts';
import { hostGatewayAddress, nodeAddress } from '../sandbox/subnet.ts';
import type { ClusterSpec } from '../types.ts';
import { runLabels } from './engine/labels.ts';
import { fixedRanges } from './network/fixed-addresses.ts';
import { createNetwork, type Network, type RunName } from './network/network.ts';
import { copyProject, type ProjectCopy, type ProjectCopyParts } from './storage/project-copy.ts';

/** No node's name has a dot in this place. */
const COPY_SUFFIX = '.copy';

export interface RunPreparation {
  readonly network: Network;
  readonly addresses: AddressPlan;
  readonly copy: ProjectCopy;
}

export interface PreparationParts extends Omit<ProjectCopyParts, 'name' | 'labels'> {
  readonly run: RunName;
  readonly spec: LaunchSpec & Pick<ClusterSpec, 'snapshot'>;
  /** Null if the nodes are not servers. */
  readonly deployment: Deployment | null;
}

/** Rejects with an `InputError` or a `CapabilityError` where the definition cannot be run. */
export async function prepareRun(parts: PreparationParts): Promise<RunPreparation> {
  const { engine, resources, run, spec, deployment } = parts;
  const subnets = deployment?.services.subnets ?? [];
  const members = deployment?.members.map((id) => ({ id, node: deployment.planned(id) })) ?? [];
  const later = await prepareLaunches(parts);
  const fixed = members.flatMap(({ node }) => node.fixedAddresses ?? []);
  const network = await createNetwork(engine, resources, run, fixedRanges(subnets, fixed));
  const host = hostGatewayAddress(network.subnet);
  const plan = planAddresses(
    subnets,
    members.map(({ id, node }, index) => ({
      id,
      address: nodeAddress(network.subnet, index),
      fixedAddresses: node.fixedAddresses ?? [],
      names: [...new Set([id, hostnameOf(id), ...(node.aliases ?? [])])],
      hostGatewayNames: node.processes.flatMap(
        ({ container }) => container?.hostGatewayNames ?? [],
      ),
      published: (node.publishedPorts ?? []).map((port) => ({ ...port, host })),
    })),
  );
  const usesHost = plan.members.some(({ hostGatewayNames }) => hostGatewayNames.length > 0);
  const addresses = usesHost ? { ...plan, hostGateway: host } : plan;
  const isRestored = spec.snapshot?.volumes.includes(COPY_SUFFIX);
  const copy = await copyProject(
    {
      ...parts,
      name: `${run.name}${COPY_SUFFIX}`,
      isRestored,
      labels: runLabels(run.id, run.cell),
    },
    [...members.flatMap(({ node }) => node.processes), ...later],
  );
  return { network, addresses, copy };
}

/** Finds, pulls or builds the images of the spares and of all versions. Returns their processes. */
async function prepareLaunches({
  spec,
  images,
  deployment,
}: PreparationParts): Promise<ServerProcess[]> {
  if (deployment === null) return [];
  const { nodes, spares = [], versions = [] } = spec;
  const later = (versions.length > 1 ? nodes : spares).flatMap((id) => deployment.versionsOf(id));
  for (const node of later) {
    await withPlace(deployment.services, () => inVersion(node.launch, () => images.prepare(node)));
  }
  return later.flatMap(({ processes }) => processes);
}
