// Tries the path that a run's clients take to its nodes, for `ordeal doctor`.

import { createRealClock } from '../../../base/clock.ts';
import { SUBNET_VARIABLE, subnetRange } from '../../../base/host/subnet-range.ts';
import { randomSeed } from '../../../base/random.ts';
import type { DoctorCheck } from '../../host/doctor-check.ts';
import { PROBE_PORT, sendProbe } from '../../sandbox/prober.ts';
import { nodeAddress } from '../../sandbox/subnet.ts';
import { type Engine, TUNNEL_VARIABLE } from '../engine/engine.ts';
import { runLabels } from '../engine/labels.ts';
import { Resources } from '../engine/resources.ts';
import type { NodeImage } from '../images/node-image.ts';
import { createSandbox, type Sandbox } from '../nodes/sandbox.ts';
import { createNetwork } from './network.ts';
import { TunnelContainer } from './tunnel-container.ts';

const PROBE = { bytes: 1, timeoutMs: 10_000, holdMs: 0 };

/** Rejects with a `HarnessError` if the network, the tunnel or a sandbox cannot be created. */
export async function checkClientPath(engine: Engine, image: NodeImage): Promise<DoctorCheck> {
  const id = `trial-${randomSeed()}`;
  const name = `ordeal-${id}`;
  const resources = new Resources(engine);
  const container = new TunnelContainer(engine, createRealClock(), () => undefined);
  let sandbox: Sandbox | null = null;
  try {
    const network = await createNetwork(engine, resources, { id, name, cell: '' });
    const common = { network, image, labels: runLabels(id, '') };
    if (!network.isHere) await container.start(resources, common);
    sandbox = await createSandbox(engine, resources, {
      ...common,
      id: 'n1',
      sandboxName: `${name}-sandbox`,
      containerName: name,
      volumeName: null,
      ports: [PROBE_PORT],
      address: nodeAddress(network.subnet, 0),
      tunnel: network.isHere ? null : container.tunnel,
    });
    await sandbox.start(resources);
    await sandbox.agent.answerProbes(PROBE_PORT);
    const address = sandbox.wayTo(PROBE_PORT);
    await sandbox.catchUp(address);
    const { kind } = await sendProbe({ ...address, ...PROBE });
    return describePath(network.isHere, kind === 'arrived');
  } finally {
    sandbox?.agent.close();
    container.close();
    await resources.remove();
  }
}

function describePath(isDirect: boolean, works: boolean): DoctorCheck {
  const name = 'connections to nodes';
  const text = isDirect
    ? 'directly, over the engine’s bridge'
    : 'through a tunnel in the engine’s API';
  if (works) return { name, state: 'ok', text };
  const remedy = isDirect
    ? `allow traffic to ${subnetRange()} in this machine’s firewall and VPN, choose another range with ${SUBNET_VARIABLE}, or set ${TUNNEL_VARIABLE}=1`
    : 'allow traffic between containers in the firewall of the engine’s machine';
  return { name, state: 'failed', text: `a test connection failed (${text})`, remedy };
}
