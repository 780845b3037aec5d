// Finds the network faults that work in a pod, and refuses a run that needs others.

import { CapabilityError } from '../../../base/errors.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { type Facilities, probeFacilities } from '../../sandbox/facilities.ts';
import { linkCapabilities } from '../../sandbox/mechanisms.ts';
import type { RunTool } from '../../sandbox/run-tool.ts';
import type { Capabilities } from '../../types.ts';
import { FILES } from './agent-container.ts';
import { changesNetwork, type Needs, shapesPackets } from './pods.ts';

/** Probes would pass through the relay and show an effect, while the system's traffic would not. */
export const NO_RELAY = 'connections that the pods have already opened would bypass the relay';
/** The kernel's default has the handle 0. */
const CUSTOM_QDISC = /^qdisc \S+ (?!0:)\S+ dev (eth0|lo) root/m;

export async function podFacilities(
  agent: Pick<Agent, 'run' | 'write'>,
  pod: string,
  needs: Needs,
): Promise<Facilities> {
  const qdiscs = shapesPackets(needs) ? await agent.run(['tc', 'qdisc', 'show']) : null;
  const mayShape = qdiscs !== null && !CUSTOM_QDISC.test(qdiscs);
  if (mayShape) await agent.write(FILES.shaping, '');
  const run: RunTool = async (argv, stdin) => {
    if (!changesNetwork(needs)) throw new Error('the run has no network faults');
    if (stdin?.startsWith('*nat')) throw new Error(NO_RELAY);
    if (argv[0] === 'tc' && !mayShape) throw new Error('the pod has its own queueing discipline');
    return await agent.run(argv, stdin);
  };
  const facilities = await probeFacilities(run, null);
  // This fails if the probe could not add one.
  await run(['tc', 'qdisc', 'del', 'dev', 'lo', 'root']).catch(() => undefined);
  const found: Partial<Capabilities> = linkCapabilities(facilities);
  const missing = needs.flatMap((need) => {
    const capability = found[need];
    return capability?.available === false ? `${need} (${capability.reason})` : [];
  });
  if (missing.length === 0) return facilities;
  throw new CapabilityError({
    message: `pod ${pod} does not support ${missing.join(', ')}`,
    hint: 'the agent image needs iptables and iproute2, and the kernel the modules in docs/reference/attach-kubernetes.md',
  });
}
