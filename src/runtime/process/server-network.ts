// The network of a run: a bridge to which each node's own network is joined, and this machine. The
// bridge has a network to itself, because Docker lets the firewall of a machine drop what goes from
// one port of its bridges to another.

import { HarnessError, messageOf } from '../../base/errors.ts';
import { SUBNET_REMEDY, subnetRange } from '../../base/host/subnet-range.ts';
import { shortHash } from '../../base/short-hash.ts';
import type { Agent } from '../sandbox/agent.ts';
import { runTool } from '../sandbox/run-tool.ts';
import { freeSubnets, type Subnet } from '../sandbox/subnet.ts';
import { type EmptyNetwork, openNetwork } from './namespace.ts';

/** Reads commands from its input. */
const IP_BATCH = ['ip', '-batch', '-'] as const;

export class ServerNetwork {
  readonly subnet: Subnet;
  readonly #bridge: EmptyNetwork;

  constructor(subnet: Subnet, bridge: EmptyNetwork) {
    this.subnet = subnet;
    this.#bridge = bridge;
  }

  /** Gives the network of an agent its address; `index` is the node's own. */
  async join(index: number, address: string, { pid, agent }: Joining): Promise<void> {
    const port = `node${index}`;
    await this.#bridge.run(
      IP_BATCH,
      lines(
        `link add ${port} type veth peer name eth0 netns ${pid}`,
        `link set ${port} master bridge up`,
      ),
    );
    await agent.run(
      IP_BATCH,
      lines(
        'link set lo up',
        // With IPv6 there would be a way around the firewall.
        'link set eth0 addrgenmode none',
        `addr add ${address}/24 dev eth0`,
        'link set eth0 up',
      ),
    );
  }

  /** The last to go: what is joined to it is cut off. */
  release(): Promise<void> {
    return this.#bridge.release();
  }
}

interface Joining {
  readonly pid: number;
  readonly agent: Agent;
}

/** Rejects with a `HarnessError` where every subnet is taken. */
export async function createServerNetwork(runId: string): Promise<ServerNetwork> {
  const bridge = await openNetwork(runId);
  try {
    const device = `ordeal${shortHash(runId).slice(0, 8)}`;
    await bridge.run(IP_BATCH, lines('link add bridge type bridge', 'link set bridge up'));
    await runTool(
      IP_BATCH,
      lines(
        'link set lo up',
        `link add ${device} type veth peer name outside netns ${bridge.pid}`,
        `link set ${device} addrgenmode none up`,
      ),
    );
    await bridge.run(IP_BATCH, lines('link set outside master bridge up'));
    return new ServerNetwork(await claimSubnet(runId, device), bridge);
  } catch (error) {
    await bridge.release();
    throw error;
  }
}

async function claimSubnet(runId: string, device: string): Promise<Subnet> {
  let last: unknown = null;
  for (const subnet of freeSubnets(runId)) {
    try {
      // The kernel has each way once, so that of two runs only one gets it.
      await runTool(IP_BATCH, lines(`route add ${subnet.cidr} dev ${device}`));
      await runTool(IP_BATCH, lines(`addr add ${subnet.gateway}/24 dev ${device} noprefixroute`));
      return subnet;
    } catch (error) {
      if (!messageOf(error).includes('File exists')) throw error;
      last = error;
    }
  }
  throw new HarnessError({
    message: `no subnet of ${subnetRange()} is free for the network of the nodes`,
    hint: `${SUBNET_REMEDY}; \`ip route\` lists the subnets in use`,
    cause: last,
  });
}

function lines(...commands: readonly string[]): string {
  return `${commands.join('\n')}\n`;
}
