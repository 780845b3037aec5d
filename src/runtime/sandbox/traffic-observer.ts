// Collects the connections between the services of a cluster from their sandboxes.
//
// Only connections from one service's address to another's count. Clients and status checks come
// from this machine or from the service's own sandbox, and probes use a port of their own. The
// relay connects from the caller's address to the real port, so it appears as the caller.

import type { NodeId } from '../../node/types.ts';
import type { ServiceTraffic } from '../abilities/traffic.ts';
import type { UsedLink } from '../faults.ts';
import {
  ACCEPTED_PATH,
  parseAccepted,
  parseSockets,
  RECORD_RULES,
  SOCKET_PATHS,
  type SocketTable,
} from './accepted-connections.ts';
import type { Agent } from './agent.ts';
import { type Firewall, restore } from './facilities.ts';
import { PROBE_PORT } from './prober.ts';

export interface ObservedSandbox {
  readonly id: NodeId;
  readonly addresses: readonly string[];
  readonly agent: Pick<Agent, 'run' | 'read'>;
  readonly firewall: Firewall;
}

/** Some protocols listen on a new port for each transfer. */
const PORTS_PER_LINK_MAX = 32;

export class TrafficObserver {
  readonly #services: readonly NodeId[];
  readonly #recorded: ObservedSandbox[] = [];
  /** Sandboxes whose kernel cannot record connections. */
  readonly #polled: ObservedSandbox[] = [];
  readonly #byAddress = new Map<string, NodeId>();
  /** Ports by caller, and then by callee. */
  readonly #ports = new Map<NodeId, Map<NodeId, Set<number>>>();

  constructor(services: readonly NodeId[]) {
    this.#services = services;
  }

  get ability(): ServiceTraffic {
    return {
      services: () => this.#services,
      observe: () => this.#observe(),
      isComplete: () => this.#isComplete(),
    };
  }

  /** Must be called before the service starts. */
  async add(sandbox: ObservedSandbox): Promise<void> {
    for (const address of sandbox.addresses) this.#byAddress.set(address, sandbox.id);
    ((await startRecording(sandbox)) ? this.#recorded : this.#polled).push(sandbox);
  }

  /** Connections from the service's earlier addresses still count. */
  addAddress(id: NodeId, address: string): void {
    this.#byAddress.set(address, id);
  }

  #isComplete(): boolean {
    const others = this.#services.length - 1;
    return (
      this.#polled.length === 0 &&
      this.#services.every((id) => (this.#ports.get(id)?.size ?? 0) === others)
    );
  }

  async #observe(): Promise<readonly UsedLink[]> {
    await Promise.all([
      ...this.#recorded.map((sandbox) => this.#readRecord(sandbox)),
      this.#readSockets(),
    ]);
    return this.#services.flatMap((from) =>
      this.#services.flatMap((to) => {
        const ports = [...(this.#ports.get(from)?.get(to) ?? [])].sort((a, b) => a - b);
        return ports.map((port) => ({ from, to, port }));
      }),
    );
  }

  async #readRecord({ id, agent }: ObservedSandbox): Promise<void> {
    for (const { remoteAddress, localPort } of parseAccepted(await read(agent, ACCEPTED_PATH))) {
      this.#note(this.#byAddress.get(remoteAddress), id, localPort);
    }
  }

  /** A closed connection remains at only one end, which may be the caller's. */
  async #readSockets(): Promise<void> {
    const tables = new Map<NodeId, SocketTable>();
    await Promise.all(
      this.#polled.map(async ({ id, agent }) => {
        const texts = await Promise.all(SOCKET_PATHS.map((path) => read(agent, path)));
        tables.set(id, parseSockets(texts.join('\n')));
      }),
    );
    for (const [id, { listening, connections }] of tables) {
      for (const { localPort, remoteAddress, remotePort } of connections) {
        const other = this.#byAddress.get(remoteAddress);
        if (other === undefined) continue;
        if (listening.has(localPort)) this.#note(other, id, localPort);
        else if (tables.get(other)?.listening.has(remotePort)) this.#note(id, other, remotePort);
      }
    }
  }

  #note(from: NodeId | undefined, to: NodeId, port: number): void {
    if (from === undefined || from === to || port === PROBE_PORT) return;
    const callees = this.#ports.get(from) ?? new Map<NodeId, Set<number>>();
    const ports = callees.get(to) ?? new Set<number>();
    if (ports.size < PORTS_PER_LINK_MAX) ports.add(port);
    this.#ports.set(from, callees.set(to, ports));
  }
}

/** Returns false if the sandbox has no firewall, or its kernel lacks the match. */
async function startRecording({ agent, firewall }: ObservedSandbox): Promise<boolean> {
  if (firewall === null) return false;
  try {
    await agent.run(restore(firewall), RECORD_RULES);
    await agent.read(ACCEPTED_PATH);
    return true;
  } catch {
    return false;
  }
}

/** A kernel may lack IPv6, and the cluster reports a lost sandbox itself. */
function read(agent: ObservedSandbox['agent'], path: string): Promise<string> {
  return agent.read(path).catch(() => '');
}
