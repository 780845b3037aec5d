// The links between pods. Unlike a sandbox, a pod takes its agent, rules and counters with it when
// it is deleted, and its replacement has another address.

import { sleep } from '../../../base/clock.ts';
import { assert, CapabilityError } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { LinkState, Links } from '../../abilities/links.ts';
import type { Orchestrator, OutsideCut } from '../../abilities/orchestrator.ts';
import type { Link } from '../../faults.ts';
import { parseSockets, SOCKET_PATHS } from '../../sandbox/accepted-connections.ts';
import type { Agent } from '../../sandbox/agent.ts';
import type { Facilities } from '../../sandbox/facilities.ts';
import type { LinkPeer } from '../../sandbox/links.ts';
import { NetworkEnd } from '../../sandbox/network-end.ts';
import { NodeLinks } from '../../sandbox/node-links.ts';
import { TrafficObserver } from '../../sandbox/traffic-observer.ts';
import type { OutsideState } from './outside-rules.ts';
import type { PodContext } from './pod-agent.ts';
import { PodOutside } from './pod-outside.ts';
import type { Pod } from './pods.ts';

/** How long a measurement waits for a replacement pod, which may itself wait for the fault's end. */
const REPLACEMENT_MS = 30_000;
/** The pods of a new deployment may be ready before they have connected to each other. */
const TRAFFIC = { limitMs: 20_000, pollMs: 500 };
/** A tool in a dying container can fail just before the connection ends. */
const LOSS_MS = 2_000;

class PodEnd extends NetworkEnd {
  readonly isLost: () => boolean;
  readonly outside: PodOutside;
  readonly #context: PodContext;
  readonly #inherited: ReadonlyMap<number, number>;
  readonly #totals: Map<number, number>;
  /** A measurement has already waited in vain for its replacement. */
  isOverdue = false;
  /** The links whose faults may be in force here. */
  faultyLinks: readonly string[] = [];

  constructor(
    context: PodContext,
    { agent, facilities, isLost, pod }: Attached,
    previous?: PodEnd,
  ) {
    super(agent, facilities);
    this.isLost = isLost;
    this.outside = new PodOutside(agent, facilities, pod);
    this.#context = context;
    this.#inherited = previous === undefined ? new Map() : previous.#totals;
    this.#totals = new Map(this.#inherited);
  }

  override async setLinks(
    own: LinkPeer,
    peers: readonly LinkPeer[],
    links: readonly LinkState[],
  ): Promise<void> {
    if (this.isLost()) return;
    const names = links
      .filter(({ from, to }) => from === own.id || to === own.id)
      .map(({ from, to }) => `${from}→${to}`);
    this.faultyLinks = [...new Set([...this.faultyLinks, ...names])];
    await this.unlessLost(super.setLinks(own, peers, links));
    if (!this.isLost()) this.faultyLinks = names;
  }

  override async dropped(): Promise<ReadonlyMap<number, number>> {
    for (const [sender, count] of (await this.unlessLost(super.dropped())) ?? []) {
      this.#totals.set(sender, count + (this.#inherited.get(sender) ?? 0));
    }
    return this.#totals;
  }

  /** The node reports a lost agent. */
  unlessLost<T>(work: Promise<T>): Promise<T | null> {
    return work.catch(async (error: unknown) => {
      if (await this.#context.watch.until(this.isLost, LOSS_MS)) return null;
      throw error;
    });
  }
}

export interface Attached {
  readonly pod: Pod;
  readonly agent: Agent;
  readonly facilities: Facilities;
  readonly isLost: () => boolean;
}

export type Surroundings = Pick<OutsideState, 'apiServer' | 'neighbours'>;

export class PodNetwork {
  readonly traffic: TrafficObserver;
  readonly #context: PodContext;
  readonly #ends = new Map<NodeId, PodEnd>();
  readonly #nodes: readonly NodeId[];
  readonly #links: NodeLinks;
  readonly #outside: Surroundings;
  #states: readonly LinkState[] = [];
  #cuts: readonly OutsideCut[] = [];
  /** The nodes whose replacements may run at addresses that are not known yet. */
  readonly #departed = new Set<NodeId>();

  readonly ability: Links = {
    setLinks: (links) => this.#setLinks(links),
    dropped: async (link, probe) => {
      const sender = this.endOf(link.from);
      const count = probe && !sender.isLost() && sender.unlessLost(this.#links.dropped(link, true));
      return (await count) || (await this.#links.dropped(link, false));
    },
    linkEffects: (link, probe) => this.#measure(link, () => this.#links.effects(link, probe)),
    transit: (link, options) => this.#measure(link, () => this.#links.transit(link, options)),
    activity: () => this.#links.activity(),
    clients: () => [],
  };

  constructor(context: PodContext, peers: readonly LinkPeer[], outside: Surroundings) {
    this.#context = context;
    this.#outside = outside;
    this.#nodes = peers.map(({ id }) => id);
    const endOf = (id: NodeId): PodEnd => this.endOf(id);
    this.#links = new NodeLinks({ clock: context.clock, peers, endOf, clients: null });
    this.traffic = new TrafficObserver(this.#nodes);
  }

  endOf(id: NodeId): PodEnd {
    const end = this.#ends.get(id);
    assert(end !== undefined, `${id} has had an agent`);
    return end;
  }

  faultyLinks(id: NodeId): readonly string[] {
    const outside = this.#cuts.some(({ node }) => node === id) ? [`${id}→outside`] : [];
    return [...(this.#ends.get(id)?.faultyLinks ?? []), ...outside];
  }

  hasAgent(id: NodeId): boolean {
    return !this.endOf(id).isLost();
  }

  isCut(id: NodeId): boolean {
    return (
      this.#states.some(({ from, to }) => from === id || to === id) ||
      this.#cuts.some(({ node }) => node === id)
    );
  }

  async #setLinks(links: readonly LinkState[]): Promise<void> {
    this.#states = links;
    await Promise.all([this.#links.set(links), this.#applyOutside()]);
  }

  setCuts(cuts: readonly OutsideCut[]): Promise<void> {
    this.#cuts = cuts;
    return this.#applyOutside();
  }

  async probeCut(id: NodeId): ReturnType<Orchestrator['probeCut']> {
    const end = this.endOf(id);
    return end.isLost() ? null : await end.unlessLost(end.outside.probe());
  }

  /** Call it before a pod is deleted. */
  async saveCounters(id: NodeId): Promise<void> {
    if (this.hasAgent(id)) await this.endOf(id).dropped();
  }

  /** Until its new address is known, the peers that are cut from it drop all unknown pods. */
  expectReplacement(id: NodeId): Promise<void> {
    this.#departed.add(id);
    return this.#applyOutside();
  }

  async #applyOutside(): Promise<void> {
    const peers = this.#nodes.map((id) => this.addressOf(id));
    const isCut = (...ends: readonly NodeId[]): boolean =>
      this.#states.some(({ from, to, cut }) => cut && ends.includes(from) && ends.includes(to));
    const apply = async ([id, end]: [NodeId, PodEnd]): Promise<void> => {
      if (end.isLost()) return;
      const { reach } = this.#cuts.find(({ node }) => node === id) ?? {};
      const departed = [...this.#departed]
        .filter((other) => isCut(id, other))
        .map((other) => this.addressOf(other));
      await end.unlessLost(end.outside.set({ ...this.#outside, reach, peers, departed }));
    };
    await Promise.all([...this.#ends].map(apply));
  }

  addressOf(id: NodeId): string {
    return this.#links.peer(id).address;
  }

  /** Applies the other pods' faults to a new address, before its own agent runs. */
  async move(id: NodeId, address: string): Promise<void> {
    this.traffic.addAddress(id, address);
    await this.#links.move(id, address, async () => undefined);
    this.#departed.delete(id);
    await this.#applyOutside();
  }

  /** Gives a new agent the active faults. */
  async join(id: NodeId, attached: Attached): Promise<void> {
    const previous = this.#ends.get(id);
    const prepare = async (): Promise<void> => {
      this.#ends.set(id, new PodEnd(this.#context, attached, previous));
      await this.#links.prepare(id, this.#context.needs);
    };
    if (previous !== undefined) {
      await this.#links.move(id, this.addressOf(id), prepare);
      return await this.#applyOutside();
    }
    await prepare();
    const agent: Pick<Agent, 'run' | 'read'> = {
      run: (...args) => this.endOf(id).agent.run(...args),
      read: (path) => this.endOf(id).agent.read(path),
    };
    // A firewall would record only new connections, so the sockets are polled.
    await this.traffic.add({ id, addresses: [this.addressOf(id)], agent, firewall: null });
  }

  /** Behind address translation, a fault would drop its probes and nothing else. */
  async requireTraffic(nodes: readonly NodeId[]): Promise<void> {
    const { clock, own, signal } = this.#context;
    const deadline = clock.now() + (own ? TRAFFIC.limitMs * 1e6 : 0);
    const findAlone = async (): Promise<readonly NodeId[]> => {
      const ends = (await this.traffic.ability.observe()).flatMap(({ from, to }) => [from, to]);
      return nodes.filter((id) => !ends.includes(id));
    };
    let alone = await findAlone();
    while (alone.length > 0 && clock.now() < deadline && !signal.aborted) {
      await sleep(clock, TRAFFIC.pollMs, signal);
      alone = await findAlone();
    }
    if (alone.length === 0) return;
    throw new CapabilityError({
      message: `network faults would miss the system's traffic: no other pod has a direct TCP connection with ${alone.join(', ')}`,
      hint: 'use --nemesis kill,restart if the pods connect through a proxy, or not at all',
    });
  }

  /** Packets are shaped by their destination, so a Service's address escapes, but no probe does. */
  async requireDirectConnections(): Promise<void> {
    for (const id of this.#nodes) {
      const { agent } = this.endOf(id);
      const tables = await Promise.all(
        SOCKET_PATHS.map((path) => agent.read(path).catch(() => '')),
      );
      const { listening, connections } = parseSockets(tables.join('\n'));
      const others = this.#nodes.filter((one) => one !== id).map((one) => this.addressOf(one));
      const outgoing = connections.filter(({ localPort }) => !listening.has(localPort));
      if (outgoing.some(({ remoteAddress }) => others.includes(remoteAddress))) return;
    }
    throw new CapabilityError({
      message:
        "packet faults would miss the system's traffic: no pod has a connection to another pod's own address",
      hint: 'connect the pods through a headless Service, or use --nemesis partition,loss',
    });
  }

  /** Measures when both ends have an agent, and again if one of them was deleted meanwhile. */
  async #measure<T>(link: Link, measure: () => Promise<T>): Promise<T> {
    const { watch, signal } = this.#context;
    const current = (): readonly PodEnd[] => [this.endOf(link.from), this.endOf(link.to)];
    await watch.until(
      () => current().every((end) => !end.isLost() || end.isOverdue),
      REPLACEMENT_MS,
      signal,
    );
    const ends = current();
    for (const end of ends) end.isOverdue = end.isLost();
    const [result] = await Promise.allSettled([measure()]);
    if (ends.some((end) => end.isLost() && !end.isOverdue))
      return await this.#measure(link, measure);
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  }
}
