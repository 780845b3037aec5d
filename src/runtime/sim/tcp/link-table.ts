// The links of a TCP network, created on first use, and the ability to inject faults into them.

import type { Random } from '../../../base/random.ts';
import { ALL_CLIENTS } from '../../../system/node-names.ts';
import type { ExchangeCounts, ExchangeFault, HttpCalls } from '../../abilities/exchanges.ts';
import type {
  LinkEffects,
  LinkState,
  Links,
  ProbeOptions,
  Transit,
} from '../../abilities/links.ts';
import type { Link } from '../../faults.ts';
import { ClientLinks } from '../../links/client-links.ts';
import { LinkExchanges } from '../../links/link-exchanges.ts';
import { DEFAULT_SIM_PROFILE, type NetworkProfile } from '../profile.ts';
import type { World } from '../world.ts';
import { PacketLink } from './packet-link.ts';

/** The end of the links that hooks use. No node can have this name, so no fault targets it. */
export const HARNESS = '(harness)';

const PERFECT: NetworkProfile = {
  ...DEFAULT_SIM_PROFILE.network,
  latency: { type: 'constant', ms: 0 },
};

export class LinkTable implements Links {
  readonly #world: World;
  readonly #random: Random;
  readonly #decodesCalls: boolean;
  readonly #links = new Map<string, PacketLink>();
  readonly #exchanges = new Map<string, LinkExchanges>();
  /** The connections that services have tried to open. */
  readonly #attempts = new Map<PacketLink, number>();

  constructor(world: World, random: Random, decodesCalls = false) {
    this.#decodesCalls = decodesCalls;
    this.#world = world;
    this.#random = random;
  }

  get(link: Link): PacketLink {
    const key = keyOf(link);
    const found =
      this.#links.get(key) ??
      new PacketLink(this.#world, link, this.#profileOf(link), this.#random.fork(`link ${key}`));
    this.#links.set(key, found);
    return found;
  }

  /** All clients of a node share one. */
  exchangesOf({ from, to }: Link): LinkExchanges {
    const key = keyOf({ from: ClientLinks.isClient(from) ? ALL_CLIENTS : from, to });
    const found =
      this.#exchanges.get(key) ??
      new LinkExchanges(this.#random.fork(`exchanges ${key}`), this.#decodesCalls);
    this.#exchanges.set(key, found);
    return found;
  }

  async setLinks(states: readonly LinkState[]): Promise<void> {
    this.#world.scheduler.noteCall();
    const faults = new Map<PacketLink | LinkExchanges, LinkState>();
    for (const state of states.filter(({ from, to }) => from !== to)) {
      faults.set(this.get(state), state);
      if (state.exchanges !== undefined) faults.set(this.exchangesOf(state), state);
    }
    for (const link of this.#links.values()) link.setFault(faults.get(link) ?? null);
    for (const each of this.#exchanges.values()) each.set(faults.get(each)?.exchanges ?? []);
  }

  async dropped(link: Link, probe: boolean): Promise<number> {
    if (probe) this.get(link).probe();
    return this.get(link).counts.dropped;
  }

  async linkEffects(link: Link, probe: boolean): Promise<LinkEffects> {
    if (probe) this.get(link).probe();
    const { duplicated, reordered } = this.get(link).counts;
    return { duplicated, reordered };
  }

  async transit(link: Link, options: ProbeOptions): Promise<Transit> {
    this.#world.scheduler.noteCall();
    return this.get(link).transit(options);
  }

  async exchanges(link: Link, fault: ExchangeFault): Promise<ExchangeCounts> {
    return this.exchangesOf(link).counts(fault);
  }

  noteAttempt(link: PacketLink): void {
    if (!isUnderTest(link) || ClientLinks.owns(link)) return;
    this.#attempts.set(link, (this.#attempts.get(link) ?? 0) + 1);
  }

  async httpCalls(): Promise<readonly HttpCalls[]> {
    return [...this.#attempts].flatMap(([{ from, to }, attempts]) => {
      const { connections, ...counts } = this.exchangesOf({ from, to }).calls;
      if (counts.requests === 0) return [];
      return { from, to, ...counts, failedConnections: attempts - connections };
    });
  }

  clients(): readonly Link[] {
    return [...this.#links.values()]
      .filter(({ from, connections }) => connections.size > 0 && ClientLinks.isClient(from))
      .map(({ from, to }) => ({ from, to }));
  }

  /** Releases the links of the clients without a connection or a fault, and returns those clients. */
  forget(clients: readonly string[]): ReadonlySet<string> {
    const unused = new Set(clients);
    for (const { from, to, isIdle } of this.#links.values()) {
      if (!isIdle) for (const end of [from, to]) unused.delete(end);
    }
    for (const [key, { from, to }] of this.#links) {
      if (unused.has(from) || unused.has(to)) this.#links.delete(key);
    }
    return unused;
  }

  #profileOf(link: Link): NetworkProfile {
    const { network, client } = this.#world.profile;
    if (!isUnderTest(link)) return PERFECT;
    if (!ClientLinks.owns(link)) return network;
    return { ...PERFECT, latency: client.latency, lossPpm: client.lossPpm };
  }
}

/** False for loopback and for the links of hooks, which are neither disturbed nor traced. */
export function isUnderTest({ from, to }: Link): boolean {
  return from !== to && from !== HARNESS && to !== HARNESS;
}

function keyOf({ from, to }: Link): string {
  return `${from} ${to}`;
}
