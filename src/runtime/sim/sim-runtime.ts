// The runtime `sim`: clusters in virtual time, inside this very process.

import { InterruptedError } from '../../base/errors.ts';
import { untilAborted } from '../../base/until-aborted.ts';
import { abilitiesOf } from '../deployment/abilities.ts';
import { addressObstacle, checkAddressChanges } from '../deployment/address-changes.ts';
import { checkSettings } from '../deployment/check-settings.ts';
import { Deployment, deploymentOf } from '../deployment/deployment.ts';
import type { NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, ClusterSpec, Runtime } from '../types.ts';
import type { SimServerCluster } from './os/server-cluster.ts';
import { SimCluster } from './sim-cluster.ts';
import { SimLife } from './sim-life.ts';
import type { SimOptions } from './sim-options.ts';

export interface SimRuntime extends Runtime {
  readonly name: 'sim';
  start(spec: ClusterSpec, signal: AbortSignal): Promise<SimCluster | SimServerCluster>;
}

const SIMULATED: Capability = { available: true, mechanism: 'simulated' };

export function simCapabilities(nodes: NodeKind): Capabilities {
  const simulated = Object.fromEntries(
    abilitiesOf('sim', nodes.kind).map((ability) => [ability, SIMULATED]),
  ) as unknown as Capabilities;
  if (nodes.kind !== 'server') return simulated;
  return {
    ...simulated,
    'change-address': addressObstacle(new Deployment(nodes, 'sim')) ?? SIMULATED,
  };
}

export function createSimRuntime(options: SimOptions = {}): SimRuntime {
  return {
    name: 'sim',
    async capabilities(nodes) {
      // Refuses a program in another language before a run is created.
      if (nodes.kind === 'speaker') (await import('./speaker/command.ts')).nodeWordsOf(nodes);
      return simCapabilities(nodes);
    },
    async start(spec, signal) {
      const { implementation } = spec;
      const cluster =
        implementation.kind === 'program'
          ? new SimCluster(spec, (...life) => new SimLife(...life, implementation.create), options)
          : await openUnmodified(spec, options);
      const interrupted = untilAborted(
        signal,
        () => new InterruptedError({ message: 'interrupted while the simulation was starting' }),
      );
      try {
        await Promise.race([cluster.start(), interrupted.promise]);
      } catch (error) {
        await cluster.stop();
        throw error;
      } finally {
        interrupted.forget();
      }
      return cluster;
    },
  };
}

/** The support for unmodified programs is loaded on demand, so that nothing else depends on it. */
async function openUnmodified(
  spec: ClusterSpec,
  options: SimOptions,
): Promise<SimCluster | SimServerCluster> {
  if (spec.implementation.kind !== 'server') {
    const { openSpeakerCluster } = await import('./speaker/cluster.ts');
    return openSpeakerCluster(spec, options);
  }
  const deployment = deploymentOf(spec, 'sim');
  checkSettings(deployment);
  checkAddressChanges(spec, deployment);
  const { SimServerCluster } = await import('./os/server-cluster.ts');
  const cluster = new SimServerCluster(spec, deployment, options);
  try {
    await cluster.prepare();
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  return cluster;
}
