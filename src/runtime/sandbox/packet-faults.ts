// One sandbox's packet faults: prepared before the node starts, so that its connections go through
// the relay from the first one on, and then set as often as wanted.

import { assert, CapabilityError, HarnessError } from '../../base/errors.ts';
import type { LinkState } from '../abilities/links.ts';
import type { Ability, ExtraAbility } from '../types.ts';
import type { Agent } from './agent.ts';
import { ATTEMPTS_SET_UP, attemptRules } from './connection-attempts.ts';
import { type Facilities, restore, TC_BATCH } from './facilities.ts';
import type { LinkPeer } from './links.ts';
import { meansFor, packetAbilities, UNTRANSLATED_COPIES } from './mechanisms.ts';
import { PROBE_PORT } from './prober.ts';
import {
  DEFERRAL_SET_UP,
  type ListeningPorts,
  REDIRECT_SET_UP,
  RelayRoutes,
  relayStates,
} from './relay-routes.ts';
import { SentPackets } from './sent-packets.ts';
import { SHAPING_SET_UP, SHAPING_TEAR_DOWN, shapingOf } from './shaping.ts';

export class PacketFaults {
  readonly sent: SentPackets;
  readonly #agent: Agent;
  readonly #facilities: Facilities;
  #prepared = false;
  /** Null where no connection goes through the relay. */
  #routes: RelayRoutes | null = null;
  #defersConnections = false;
  #redirectText = '';
  /** Peers at new addresses, to which attempts are not counted yet. */
  readonly #moved: LinkPeer[] = [];
  #routing: Promise<void> = Promise.resolve();
  #shaped = false;
  #relayText = '[]';
  #shapingText: string | null = '';

  constructor(agent: Agent, facilities: Facilities) {
    this.#agent = agent;
    this.#facilities = facilities;
    this.sent = new SentPackets(agent, facilities.firewall);
  }

  /**
   * Does nothing where the plan asks for no packet fault: a run without them runs without a relay.
   */
  async prepare(
    own: LinkPeer,
    peers: readonly LinkPeer[],
    needs: readonly (Ability | ExtraAbility)[],
  ): Promise<void> {
    const asked = packetAbilities.filter((ability) => needs.includes(ability));
    const means = new Set(asked.map((ability) => meansFor(ability, this.#facilities)));
    if (needs.includes('break-exchanges')) means.add('relay');
    if (means.size === 0) return;
    if (means.has('tee') && (own.fixedAddresses ?? []).length > 0) {
      throw new CapabilityError({
        message: `cannot duplicate the packets of ${own.id}: ${UNTRANSLATED_COPIES.reason}`,
        hint: UNTRANSLATED_COPIES.remedy,
      });
    }
    await this.#agent.answerProbes(PROBE_PORT);
    if (means.has('relay')) {
      await this.#restore(`${REDIRECT_SET_UP}${ATTEMPTS_SET_UP}${attemptRules(peers)}`);
      this.#routes = new RelayRoutes(own, peers, PROBE_PORT);
    }
    if (means.has('htb') || means.has('netem') || means.has('tee')) {
      await this.#restore(SHAPING_SET_UP);
    }
    this.#prepared = true;
  }

  /** See `RelayRoutes.deferralRules`. On a kernel without the raw table, callers are refused. */
  async deferConnections(): Promise<void> {
    this.#defersConnections = await this.#restore(DEFERRAL_SET_UP).then(
      () => true,
      () => false,
    );
  }

  get hasRelay(): boolean {
    return this.#routes !== null;
  }

  /** Takes effect with the next call of `route`. */
  movePeer(peer: LinkPeer): void {
    this.#routes?.move(peer);
    if (this.hasRelay) this.#moved.push(peer);
  }

  /** The input of `attemptsIn`. */
  readAttempts(): Promise<string> {
    return this.#agent.run([`iptables-${this.#facilities.firewall}-save`, '-c', '-t', 'nat']);
  }

  /** The network interface was replaced, and its queueing disciplines went with it. */
  forgetShaping(): void {
    this.#shaped = false;
    // The rules of iptables remain, so the next `set` must replace them even if it asks for nothing.
    if (this.#shapingText !== '') this.#shapingText = null;
  }

  /** Routes the relay to the ports on which the other nodes listen. */
  route(listening: ListeningPorts): Promise<void> {
    const apply = async (): Promise<void> => {
      if (this.#routes === null) return;
      if (this.#moved.length > 0) await this.#restore(attemptRules(this.#moved.splice(0)));
      const open = this.#routes.update(listening);
      await this.#agent.routeRelay(open);
      const deferral = this.#defersConnections ? this.#routes.deferralRules(open) : '';
      const rules = `${this.#routes.rules()}${deferral}`;
      if (rules !== this.#redirectText) await this.#restore(rules);
      this.#redirectText = rules;
    };
    this.#routing = this.#routing.then(apply, apply);
    return this.#routing;
  }

  /**
   * Puts what these links ask for in force, as far as they begin here. `links` are those of the
   * whole cluster.
   */
  async set(own: LinkPeer, peers: readonly LinkPeer[], links: readonly LinkState[]): Promise<void> {
    const states = relayStates(own, peers, links, this.#facilities);
    const shaping = shapingOf(own, peers, links, this.#facilities, PROBE_PORT);
    assert(
      this.#prepared || (states.length === 0 && shaping.isEmpty),
      `packet faults at ${own.id} were announced before the cluster started`,
    );
    const relayText = JSON.stringify(states);
    if (relayText !== this.#relayText) {
      await this.#agent.setRelay(states);
      this.#relayText = relayText;
    }
    const shapingText = shaping.isEmpty ? '' : `${shaping.commands}${shaping.rules}`;
    if (shapingText === this.#shapingText) return;
    if (this.#shaped) await this.#agent.run(SHAPING_TEAR_DOWN);
    this.#shaped = false;
    await this.#restore(shaping.rules);
    if (shaping.commands !== '') await this.#agent.run(TC_BATCH, shaping.commands);
    this.#shaped = shaping.commands !== '';
    this.#shapingText = shapingText;
  }

  async #restore(rules: string): Promise<void> {
    const { firewall } = this.#facilities;
    if (firewall === null)
      throw new HarnessError({ message: 'iptables does not work in the sandbox' });
    await this.#agent.run(restore(firewall), rules);
  }
}
