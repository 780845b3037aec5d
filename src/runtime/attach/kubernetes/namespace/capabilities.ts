// The faults that are possible in a namespace of Ordeal's, and the reasons for the others.

import type { PodDeployment } from '../../../attachment.ts';
import type { Capabilities, Capability } from '../../../types.ts';
import { POD_CAPABILITIES } from '../pod-backend.ts';

export const MACHINE_FAULT: Capability = {
  available: false,
  reason:
    'pods share the disks, the clock and the kernel of a machine, which Ordeal leaves unchanged',
  remedy: 'test such faults with a Compose file of the same servers',
  cause: 'shared-machine',
};

export const NO_SIGNALS = {
  available: false,
  reason:
    'without hostPID, Ordeal cannot signal a pod, and a kill is a deletion that begins with SIGTERM',
  remedy: 'set kubernetes.hostPID to true, if its pods may see the processes of their machines',
  cause: 'no-signals',
} as const satisfies Capability;

const DELAY: Capability = {
  available: true,
  mechanism: 'tc netem',
  uncertainty: {
    reason:
      'delays need the kernel module sch_netem on every machine, and direct connections between the pods',
    remedy: 'if the cluster has both, list packet among the nemeses',
  },
};

export function deploymentCapabilities({ hostPID }: PodDeployment): Partial<Capabilities> {
  const signalled = (mechanism: string): Capability =>
    hostPID ? { available: true, mechanism } : NO_SIGNALS;
  return {
    ...POD_CAPABILITIES,
    kill: { available: true, mechanism: `${hostPID ? 'SIGKILL' : 'forced deletion'}, pod held` },
    stop: { available: true, mechanism: 'graceful deletion, pod held' },
    pause: signalled('SIGSTOP'),
    'crash-in-place': signalled('SIGKILL'),
    'replace-pods': { available: true, mechanism: 'graceful pod deletion' },
    'wipe-disks': { available: true, mechanism: 'deletion of the volume claims' },
    'delay-messages': DELAY,
  };
}
