// A run's own network: a bridge with a subnet that nobody else uses, and no way out.

import { HarnessError, messageOf } from '../../../base/errors.ts';
import { SUBNET_REMEDY, subnetRange } from '../../../base/host/subnet-range.ts';
import { withDeadline } from '../../host/with-deadline.ts';
import { freeSubnets, type Subnet, tunnelAddress } from '../../sandbox/subnet.ts';
import { call, type Engine } from '../engine/engine.ts';
import { runLabels } from '../engine/labels.ts';
import type { Resources } from '../engine/resources.ts';

const CREATE_DEADLINE_MS = 60_000;

export interface RunName {
  readonly id: string;
  readonly cell: string;
  /** As the engine allows it. */
  readonly name: string;
}

export interface Network {
  readonly name: string;
  readonly subnet: Subnet;
  /** Whether this machine reaches the nodes at their own addresses; else it needs the tunnel. */
  readonly isHere: boolean;
}

/**
 * Creates the network of a run, outside the `reserved` ranges. Rejects with a `HarnessError` where
 * every subnet is taken.
 */
export async function createNetwork(
  engine: Engine,
  resources: Resources,
  run: RunName,
  reserved: readonly string[] = [],
): Promise<Network> {
  const taken = [...reserved, ...(await takenNetworks(engine))];
  let last: unknown = null;
  for (const subnet of freeSubnets(run.id, taken)) {
    try {
      const made = resources.make('network', run.name, () =>
        engine.docker.createNetwork({
          Name: run.name,
          Driver: 'bridge',
          CheckDuplicate: true,
          IPAM: { Driver: 'default', Config: [{ Subnet: subnet.cidr, Gateway: subnet.gateway }] },
          // Without masquerading, nothing that leaves the network is ever answered.
          Options: { 'com.docker.network.bridge.enable_ip_masquerade': 'false' },
          Labels: runLabels(run.id, run.cell),
        }),
      );
      await withDeadline(made, CREATE_DEADLINE_MS, 'the request');
      // With `ip_nonlocal_bind`, every address seems to be this machine's.
      const isHere =
        (await engine.isHere(subnet.gateway)) && !(await engine.isHere(tunnelAddress(subnet)));
      return { name: run.name, subnet, isHere };
    } catch (error) {
      if (!/overlap|already (allocated|in use)|conflicts with/i.test(messageOf(error))) {
        return await call(`creating the network ${run.name}`, Promise.reject(error));
      }
      last = error;
    }
  }
  throw new HarnessError({
    message: `no subnet of ${subnetRange()} is free for the network ${run.name}`,
    hint: `${SUBNET_REMEDY}, or remove unused networks: \`ordeal clean\`, then docker network prune`,
    cause: last,
  });
}

async function takenNetworks(engine: Engine): Promise<readonly string[]> {
  const networks = await call('listing networks', engine.docker.listNetworks());
  return networks.flatMap((network) =>
    (network.IPAM?.Config ?? []).map((config) => config.Subnet ?? ''),
  );
}
