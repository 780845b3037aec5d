// Servers of this machine as nodes: what can be done to them here, and how they are started.

import { CapabilityError, HarnessError, messageOf } from '../../base/errors.ts';
import { Deployment, deploymentOf } from '../deployment/deployment.ts';
import {
  serverCapabilities,
  serverClock,
  triedClock,
  withPlace,
} from '../deployment/server-capabilities.ts';
import { storageCapabilities } from '../disk/capabilities.ts';
import type { RequestedServers } from '../implementation.ts';
import { type ClockObstacle, tryClockWrite } from '../sandbox/clock/clock-trial.ts';
import { type Facilities, probeCompletely } from '../sandbox/facilities.ts';
import { linkCapabilities } from '../sandbox/mechanisms.ts';
import { NODE_COUNT_MAX } from '../sandbox/subnet.ts';
import type { Capabilities, ClusterSpec } from '../types.ts';
import { CommandCluster } from './command-cluster.ts';
import { checkCommands } from './commands.ts';
import { localLimitsCapability } from './limited-cluster.ts';
import { localDiskCapability } from './local-disk.ts';
import { openNetwork } from './namespace.ts';
import { findPrivilege, localTracingCapability, type Privilege } from './privilege.ts';

/** Found once: the plan is checked against them before the cluster is started with them. */
let facilities: Promise<Facilities> | null = null;
let clockTrial: Promise<ClockObstacle | null> | null = null;

/** Rejects with an error that says what to do where such nodes cannot run here at all. */
export async function capabilitiesOfServers(servers: RequestedServers): Promise<Capabilities> {
  // Refused first, because installing a missing program would not help there.
  if (process.platform !== 'linux') await findFacilities();
  await withPlace(servers, () => checkCommands(new Deployment(servers, 'process')));
  const clock = await triedClock(serverClock(servers, process.arch), () => {
    clockTrial ??= tryClockWrite();
    return clockTrial;
  });
  return serverCapabilities(clock, {
    kill: { available: true, mechanism: 'SIGKILL to all processes' },
    stop: { available: true, mechanism: 'stop signal' },
    pause: { available: true, mechanism: 'SIGSTOP to all processes' },
    'limit-resources': localLimitsCapability(),
    'trace-functions': localTracingCapability(),
    ...storageCapabilities(localDiskCapability()),
    ...linkCapabilities(await findFacilities()),
  });
}

/** Rejects with what went wrong; nothing is left then. */
export async function startServers(spec: ClusterSpec): Promise<CommandCluster> {
  if (spec.nodes.length > NODE_COUNT_MAX) {
    throw new CapabilityError({
      message: `${spec.nodes.length} nodes do not fit into one network`,
      hint: `use at most ${NODE_COUNT_MAX} nodes`,
    });
  }
  const deployment = deploymentOf(spec, 'process');
  const programs = await withPlace(deployment.services, () => checkCommands(deployment));
  const found = await findFacilities();
  const cluster = new CommandCluster({
    spec,
    deployment,
    programs,
    facilities: found,
  });
  try {
    await cluster.start();
    return cluster;
  } catch (error) {
    const left = await cluster.stop();
    if (left.length === 0) throw error;
    // The first error is what went wrong; what could not be removed must not hide it.
    const message = `${messageOf(error)} (cleanup also failed: ${left.join('; ')})`;
    throw new HarnessError({
      message,
      hint: 'run `ordeal clean` to remove leftover resources',
      cause: error,
    });
  }
}

export async function findFacilities(): Promise<Facilities> {
  facilities ??= probe();
  return await facilities;
}

async function probe(): Promise<Facilities> {
  const privilege = await findPrivilege();
  if (privilege.kind !== 'here') throw refusal(privilege);
  const network = await openNetwork('');
  try {
    await network.run(['ip', 'link', 'add', 'bridge', 'type', 'bridge']).catch((cause) => {
      const message = `cannot run servers as local processes: ${messageOf(cause)}`;
      const hint = 'install iproute2, on a kernel with bridges, or use --runtime docker';
      throw new CapabilityError({ message, hint, cause });
    });
    return await probeCompletely(network.run, null);
  } finally {
    await network.release();
  }
}

function refusal(privilege: Exclude<Privilege, { readonly kind: 'here' }>): CapabilityError {
  const { reason, remedy } =
    privilege.kind === 'none'
      ? privilege
      : {
          reason: 'this process lacks permission to create network namespaces for the nodes',
          remedy: `start it with: ${privilege.prefix.join(' ')} …`,
        };
  return new CapabilityError({
    message: `cannot run servers as local processes: ${reason}`,
    hint: remedy,
  });
}
