// Calls a server's driver with the settings, the port, the login and the TLS options of a client.

import type { JsonObject } from '../../base/json.ts';
import { isDefaultPassword } from '../../base/secrets/secret-values.ts';
import type { Links, SecretLinks } from '../../config/definition.ts';
import { portName } from '../../registry/servers.ts';
import { isSecretReference, withSecretValues } from '../secret-reference.ts';
import { tlsContextOf } from '../tls/context.ts';
import type { TlsSetting } from '../tls/settings.ts';
import { withTls } from '../tls/with-tls.ts';
import type { ServerDriver } from './server-driver.ts';
import type { ServerFacts } from './server-facts.ts';
import { isHiddenSetting } from './settings.ts';

const sessions = new WeakMap<object, number>();
let sessionCount = 0;

export class DriverAccess {
  readonly facts: ServerFacts;
  readonly load: () => Promise<ServerDriver>;
  /** The name of the port in the settings. */
  readonly chosenPort: string | undefined;
  readonly #settings: JsonObject;
  readonly #inferred: JsonObject;
  #account: JsonObject | null = null;

  /** `inferred` is the login that a Compose file implies. `settings` override it. */
  constructor(
    facts: ServerFacts,
    load: () => Promise<ServerDriver>,
    settings: JsonObject,
    inferred: JsonObject,
  ) {
    const { port } = settings;
    this.facts = facts;
    this.load = load;
    this.chosenPort = typeof port === 'number' ? portName(port) : port?.toString();
    this.#settings = settings;
    this.#inferred = inferred;
  }

  /**
   * Applies the port and TLS. The option `session` identifies the run, so that clients can share a
   * token. `isAttached` is set if the servers were running before it.
   */
  secure<L extends Links & Partial<SecretLinks>>(links: L): L {
    const { client } = this.facts;
    // Hiding a password that is also a name would make the logs unreadable.
    const names = [this.#inferred['user'], this.#inferred['database'], ...(links.nodes ?? [])];
    const inferred = Object.entries(this.#inferred).filter(
      ([name, value]) =>
        !(name in this.#settings) && !isDefaultPassword(String(value)) && !names.includes(value),
    );
    const isHidden = (name: string): boolean => isHiddenSetting(this.facts, name);
    for (const [name, value] of [...inferred, ...Object.entries(this.#settings)])
      if (isHidden(name) && typeof value === 'string') links.conceal?.(value);
    const { run, isAttached, warnUnverified } = tlsContextOf(links);
    const tls = this.#settings['tls'] as TlsSetting | undefined;
    const cause = tls === undefined && client?.whyUnverified?.();
    if (cause) warnUnverified(cause);
    const session = sessions.get(run) ?? sessionCount++;
    sessions.set(run, session);
    const options = {
      ...links.options,
      ...withSecretValues(this.#settings, links, isHidden),
      session,
      ...(isAttached && { isAttached }),
    };
    return withTls({ ...this.#withAnyPort(links), options }, tls);
  }

  /** Adds the defaults and the login to links that have passed `secure`. */
  withLogin<L extends Links>(links: L, account: JsonObject = this.#account ?? {}): L {
    return { ...links, options: this.optionsFor(links.options, account) };
  }

  /** The options that the driver receives if the system has `systemOptions`. */
  optionsFor(systemOptions: JsonObject, account: JsonObject = {}): JsonObject {
    const { settings = {}, otherOptions, options: overrides } = this.facts.client ?? {};
    const defaults = Object.entries(settings).flatMap(([name, setting]) =>
      setting.default === undefined ? [] : [[name, setting.default]],
    );
    const inferred = this.#hasInferredUser && 'user' in account ? {} : this.#inferred;
    // `secure` has put the values of Secrets into the system's options.
    const own = Object.entries(this.#settings).map(([name, value]) => [
      name,
      isSecretReference(value) ? (systemOptions[name] ?? value) : value,
    ]);
    return {
      ...{ ...otherOptions, ...Object.fromEntries(defaults), ...account },
      ...{ ...systemOptions, ...overrides, ...inferred, ...Object.fromEntries(own) },
    };
  }

  /** The links that the driver receives. */
  adapt<L extends Links>(links: L): L {
    return this.withLogin(this.secure(links));
  }

  /** A new cluster or its setup may have other accounts. */
  forgetAccount(): void {
    this.#account = null;
  }

  /** Calls `work` with each possible account until the server accepts one, which is used from then on. */
  async attempt<L extends Links, T>(links: L, work: (links: L) => Promise<T> | T): Promise<T> {
    const { logins } = this.facts.client ?? {};
    if (this.#account !== null || logins === undefined) return work(this.withLogin(links));
    let refusal: unknown;
    for (const candidate of [...(this.#hasInferredUser ? [{}] : []), ...logins.candidates]) {
      try {
        const result = await work(this.withLogin(links, candidate));
        this.#account = candidate;
        return result;
      } catch (error) {
        if (!logins.isRefusal(error)) throw error;
        refusal = this.#hasInferredUser ? (refusal ?? error) : error;
      }
    }
    throw refusal;
  }

  /** An inferred login is tried first, but the server may admit only one of the usual accounts. */
  get #hasInferredUser(): boolean {
    return 'user' in this.#inferred && !('user' in this.#settings);
  }

  /** Prefers the chosen port, and replaces the name of a port that a node does not have. */
  #withAnyPort<L extends Links>(links: L): L {
    const { chosenPort, facts } = this;
    const usual = Object.values(facts.ports).slice(0, 1).map(portName);
    const {
      choosePort = (names: readonly string[]) => usual.find((name) => names.includes(name)),
    } = facts.client ?? {};
    const nameFor = (port: string, node: string): string => {
      const names = Object.keys(links.addresses[node] ?? {});
      if (chosenPort !== undefined && names.includes(chosenPort)) return chosenPort;
      return names.includes(port) ? port : (choosePort(names) ?? names[0] ?? port);
    };
    return {
      ...links,
      address: (port, node = links.home) => links.address(nameFor(port, node), node),
      url: (port, node = links.home) => links.url(nameFor(port, node), node),
    };
  }
}
