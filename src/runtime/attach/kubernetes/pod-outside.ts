// Applies and measures one pod's rules for what is not a node.

import { HarnessError } from '../../../base/errors.ts';
import type { Orchestrator } from '../../abilities/orchestrator.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { type Facilities, type Firewall, restore } from '../../sandbox/facilities.ts';
import {
  droppedOutside,
  gatewaysIn,
  OUTSIDE_SET_UP,
  type OutsideState,
  outsideRules,
  probePortsOf,
} from './outside-rules.ts';
import type { Pod } from './pods.ts';

type Wanted = Omit<OutsideState, 'machine' | 'probePorts'>;

export class PodOutside {
  readonly #agent: Agent;
  readonly #facilities: Facilities;
  readonly #pod: Pod;
  #surroundings: Promise<{ readonly machine: readonly string[]; readonly api: string }> | null =
    null;
  #isSetUp = false;
  /** Null while the rules in force are not known. */
  #rules: string | null = null;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(agent: Agent, facilities: Facilities, pod: Pod) {
    this.#agent = agent;
    this.#facilities = facilities;
    this.#pod = pod;
  }

  /** The calls take effect in their order. The API server's Service is added to `apiServer`. */
  set(wanted: Wanted): Promise<void> {
    const work = this.#turn.then(() => this.#apply(wanted));
    this.#turn = work.catch(() => undefined);
    return work;
  }

  async #apply(wanted: Wanted): Promise<void> {
    if (!this.#isSetUp && wanted.reach === undefined && wanted.departed.length === 0) return;
    const { machine, api } = await this.#look();
    const apiServer = [{ host: api }, ...wanted.apiServer];
    const rules = outsideRules({
      ...wanted,
      apiServer,
      machine,
      probePorts: probePortsOf(this.#pod),
    });
    if (rules === this.#rules) return;
    this.#rules = null;
    await this.#agent.run(restore(this.#firewall), this.#isSetUp ? rules : OUTSIDE_SET_UP + rules);
    this.#isSetUp = true;
    this.#rules = rules;
  }

  async probe(): ReturnType<Orchestrator['probeCut']> {
    const count = async (): Promise<number> =>
      droppedOutside(
        await this.#agent.run([`iptables-${this.#firewall}-save`, '-c', '-t', 'filter']),
      );
    await this.#turn;
    const before = await count();
    // The kernel drops the first packet at once, so the attempt needs no time to fail.
    await this.#agent.canConnect({ host: (await this.#look()).api, port: 443 }, 1);
    return { before, after: await count() };
  }

  get #firewall(): Firewall & string {
    const { firewall } = this.#facilities;
    if (firewall !== null) return firewall;
    throw new HarnessError({ message: `iptables does not work in pod ${this.#pod.metadata.name}` });
  }

  #look(): Promise<{ readonly machine: readonly string[]; readonly api: string }> {
    const { metadata, status } = this.#pod;
    const paths = ['/proc/net/route', '/proc/self/environ'];
    this.#surroundings ??= Promise.all(paths.map((path) => this.#agent.read(path))).then(
      ([routes = '', variables = '']) => {
        const api = /(?:^|\0)KUBERNETES_SERVICE_HOST=([\w.-]+)/.exec(variables)?.[1];
        const message = `pod ${metadata.name} has no IPv4 address of the API server`;
        if (api === undefined) throw new HarnessError({ message });
        return { machine: [...new Set([status.hostIP ?? [], gatewaysIn(routes)].flat())], api };
      },
    );
    return this.#surroundings;
  }
}
