// A node's sandbox: the container that owns the node's network and its fault tools, and stays when
// the node is killed.

import type Docker from 'dockerode';
import { HarnessError } from '../../../base/errors.ts';
import type { Address } from '../../abilities/servers.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { NetworkEnd } from '../../sandbox/network-end.ts';
import { PortProbe } from '../../sandbox/port-probe.ts';
import { Entrances } from '../../sandbox/tunnel/entrances.ts';
import { createContainer } from '../containers/create-container.ts';
import { call, type Engine } from '../engine/engine.ts';
import type { Resources } from '../engine/resources.ts';
import { attachAgent } from './attach-agent.ts';
import { assertionMount, endpointSpec, type NodePlace, sandboxSpec } from './container-specs.ts';

const DEVICE = 'eth0';

export class Sandbox extends NetworkEnd {
  /** It has the network of the node. */
  readonly container: Docker.Container;
  readonly #probe = new PortProbe();
  #place: NodePlace;
  /** Null if this machine reaches the node directly. */
  #entrances: Entrances | null = null;
  /** The name that the engine gave to the network interface. */
  #engineDevice = DEVICE;

  constructor(container: Docker.Container, place: NodePlace, agent: Agent) {
    super(agent, place.image.facilities);
    this.container = container;
    this.#place = place;
  }

  /** A node whose clients begin with a handshake needs no refused connections. */
  async start(resources: Resources, { hasHandshake = false } = {}): Promise<void> {
    const what = `starting the sandbox of ${this.#place.id}`;
    await call(
      what,
      resources.track(() => this.container.start()),
    );
    const { tunnel, ports } = this.#place;
    if (tunnel === null) return;
    const agent = hasHandshake ? null : this.agent;
    this.#entrances = new Entrances({ tunnel, agent, host: () => this.#place.address });
    await this.#entrances.open(ports);
  }

  /** Reconnects it at another address. Its firewall rules stay, but its interface is new. */
  async moveTo(address: string, engine: Engine): Promise<void> {
    const place = { ...this.#place, address };
    const what = `moving ${place.id} to ${address}`;
    const network = engine.docker.getNetwork(place.network.name);
    const member = { Container: this.container.id };
    await this.#renameDevice(DEVICE, this.#engineDevice);
    await call(what, network.disconnect(member));
    await call(what, network.connect({ ...member, EndpointConfig: endpointSpec(place) }));
    const shown = await this.agent.run(['ip', '-oneline', 'address', 'show', 'to', address]);
    const [, device] = /^\d+: (\S+)/.exec(shown) ?? [];
    if (device === undefined) {
      throw new HarnessError({ message: `${what}: no network interface has that address` });
    }
    // Some engines number each new interface, but servers and packet faults expect eth0.
    this.#engineDevice = device;
    await this.#renameDevice(device, DEVICE);
    this.#place = place;
    this.packets.forgetShaping();
  }

  async #renameDevice(from: string, to: string): Promise<void> {
    if (from === to) return;
    const commands = [
      `link set ${from} down`,
      `link set ${from} name ${to}`,
      `link set ${to} up`,
      `route replace default via ${this.#place.network.subnet.gateway} dev ${to}`,
    ];
    await this.agent.run(['ip', '-batch', '-'], `${commands.join('\n')}\n`);
  }

  /** Connections to a dead address then fail within seconds, not when the ARP entry expires. */
  async forgetNeighbour(address: string): Promise<void> {
    await this.agent.run(['ip', 'neighbour', 'flush', 'to', address]);
  }

  /** Where this machine reaches one of the node's ports, once the sandbox has started. */
  wayTo(port: number): Address {
    return this.#entrances?.addressOf(port) ?? { host: this.#place.address, port };
  }

  override portBehind(way: Address): number {
    return this.#entrances?.portBehind(way) ?? way.port;
  }

  /** Makes an address from `wayTo` accept connections, if the node has just begun to. */
  async catchUp(way: Address): Promise<void> {
    await this.#entrances?.catchUp(way);
  }

  /** Makes the addresses from `wayTo` refuse connections, if the node has just stopped. */
  async refreshPorts(): Promise<void> {
    await this.#entrances?.refresh();
  }

  /** Whether the node accepts connections at an address from `wayTo`. */
  async isListeningBehind(way: Address, timeoutMs: number): Promise<boolean> {
    if (this.#entrances === null) return await this.#probe.isListening(way, timeoutMs);
    const address = { host: this.#place.address, port: this.portBehind(way) };
    const isListening = await this.agent.canConnect(address, timeoutMs);
    if (isListening) await this.catchUp(way);
    return isListening;
  }

  /** Why its process ended, or null while it runs. */
  async endedBecause(): Promise<string | null> {
    const { State: state } = await this.container.inspect();
    if (state.Running) return null;
    return state.OOMKilled ? 'it ran out of memory' : `it exited with code ${state.ExitCode}`;
  }
}

/** Creates a node's sandbox, with its volume, and attaches to it. */
export async function createSandbox(
  engine: Engine,
  resources: Resources,
  place: NodePlace,
): Promise<Sandbox> {
  const what = `creating the sandbox of ${place.id}`;
  resources.note('volume', place.volumeName ?? assertionMount(place).Source);
  const container = await call(
    what,
    resources.make('container', place.sandboxName, () =>
      createContainer(engine, sandboxSpec(place)),
    ),
  );
  const agent = await call(what, attachAgent(container, `the sandbox of ${place.id}`));
  return new Sandbox(container, place, agent);
}
