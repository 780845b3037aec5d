// Measures the load of the machines on which the pods run.

import { HarnessError } from '../../../base/errors.ts';
import type { Agent } from '../../sandbox/agent.ts';
import type { Pod } from './pods.ts';

interface PodWithAgent {
  readonly pod: Pod;
  readonly agent: Agent;
}

/** See `Remote.processorShare`. Leaves out a machine on which no agent answers. */
export async function lowestProcessorShare(pods: readonly PodWithAgent[]): Promise<number> {
  const machines = Map.groupBy(pods, ({ pod }) => pod.spec.nodeName).values();
  const samples = await Promise.allSettled(machines.map(shareOnMachine));
  const shares = samples.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
  if (shares.length === 0) throw new HarnessError({ message: 'no agent of the pods answers' });
  return Math.min(...shares);
}

/**
 * Only the first agent that answers takes the sample. A sample keeps a processor busy, so several
 * agents on one machine would measure the load that they cause themselves.
 */
async function shareOnMachine(pods: readonly PodWithAgent[]): Promise<number> {
  const first = await Promise.any(pods.map(({ agent }) => agent.ping().then(() => agent)));
  return first.processorShare();
}
