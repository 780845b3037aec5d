// Nodes as local processes, with Ordeal as their network: no root, no engine, no container.
// Counterpart: Maelstrom.

import { hostTimestamp } from '../../base/clock.ts';
import { InterruptedError } from '../../base/errors.ts';
import { offered } from '../deployment/abilities.ts';
import { CLOCK } from '../deployment/server-capabilities.ts';
import { withMountTrials } from '../disk/capabilities.ts';
import { needsControlGroups } from '../host/with-pressure.ts';
import type { NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, Cluster, ClusterSpec, Runtime } from '../types.ts';
import { ProcessCluster } from './cluster.ts';
import { localLimitsCapability, startLimited } from './limited-cluster.ts';
import { tryLocalMount } from './local-disk.ts';
import { capabilitiesOfServers, startServers } from './server-runtime.ts';
import { findSpeaker } from './speaker-host.ts';

const NO_DISK: Capability = {
  available: false,
  reason: 'Maelstrom programs have no data directory',
  remedy: 'use the kill nemesis',
};

export function createProcessRuntime(): Runtime {
  const runtime: Runtime = {
    name: 'process',
    capabilities: async (kind) => offered('process', kind.kind, await capabilities(kind)),
    start,
  };
  return withMountTrials(runtime, (trial) => tryLocalMount([], trial));
}

async function capabilities(kind: NodeKind): Promise<Capabilities> {
  if (kind.kind === 'server') return await capabilitiesOfServers(kind);
  const isOurs = kind.kind === 'program';
  // Before there is a run, so that it need not be one that failed.
  if (!isOurs) findSpeaker(kind);
  const yes = (mechanism: string): Capability => ({ available: true, mechanism });
  // Windows has neither signal; elsewhere only /proc tells us that a process really stopped.
  const pause: Capability =
    process.platform === 'linux'
      ? yes('SIGSTOP')
      : {
          available: false,
          reason: `cannot verify that a process is paused on ${process.platform}`,
          remedy: 'use --runtime docker, or remove the pause nemesis',
        };
  return {
    kill: yes('SIGKILL'),
    pause,
    'cut-links': yes('message router'),
    'lose-messages': yes('message router'),
    'skew-clock-offset': isOurs ? yes('node host clock') : CLOCK,
    'skew-clock-rate': isOurs ? yes('node host clock') : CLOCK,
    'delay-messages': yes('message router'),
    'duplicate-messages': yes('message router'),
    'reorder-messages': yes('message router'),
    'limit-bandwidth': yes('message router'),
    'clog-links': yes('message router'),
    'reset-connections': yes('message router'),
    'disturb-clients': yes('client connection'),
    stop: yes('SIGTERM'),
    'limit-resources': localLimitsCapability(),
    'power-loss': isOurs ? yes('SIGKILL') : NO_DISK,
  };
}

async function start(spec: ClusterSpec, signal: AbortSignal): Promise<Cluster> {
  const cluster = await (needsControlGroups(spec)
    ? startLimited(spec, startNodes)
    : startNodes(spec));
  if (!signal.aborted) return cluster;
  await cluster.stop();
  throw new InterruptedError({ message: `interrupted at ${hostTimestamp()}` });
}

function startNodes(spec: ClusterSpec): Promise<Cluster> {
  return spec.implementation.kind === 'server' ? startServers(spec) : startPrograms(spec);
}

async function startPrograms(spec: ClusterSpec): Promise<Cluster> {
  const cluster = new ProcessCluster(spec);
  try {
    await cluster.start();
    return cluster;
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}
