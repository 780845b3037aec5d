// Host names, resolved as in the Docker runtime: from a node's `/etc/hosts`, then by the engine's
// DNS server. A node keeps its names while it is down, because its network outlives its processes.

import type { Random } from '../../../base/random.ts';
import type { Host } from './host.ts';
import type { Resolver } from './types.ts';

const LOOPBACK = ['127.0.0.1', '::1'];
/** As in `_grpc_config.api` or `_http._tcp.api`. */
const SERVICE_LABELS = /^(_[^.]+\.)+/;

export interface HostsFile {
  readonly hostname: string;
  /** Each is `name:address`. */
  readonly extraHosts: readonly string[];
}

export class NameTable {
  readonly #random: Random;
  readonly #owners = new Map<string, Set<Host>>();
  readonly #files = new Map<Host, HostsFile>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Without an owner, the names are part of the simulation, but have no address. */
  add(names: readonly string[], owner?: Host): void {
    for (const name of names.map((each) => each.toLowerCase())) {
      const owners = this.#owners.get(name) ?? new Set();
      this.#owners.set(name, owner === undefined ? owners : owners.add(owner));
    }
  }

  setHostsFile(host: Host, file: HostsFile): void {
    this.#files.set(host, file);
  }

  resolverOf(host: Host): Resolver {
    const inFile = (name: string): readonly string[] =>
      this.#entriesOf(host).flatMap(([each, ip]) => (each === name ? ip : []));
    const query = (name: string): readonly string[] | null => {
      const owners = this.#owners.get(name);
      // The engine shuffles each answer, which spreads connections over the replicas.
      if (owners !== undefined) return this.#random.shuffle([...owners]).map(({ ip }) => ip);
      const base = name.replace(SERVICE_LABELS, '');
      return this.#owners.has(base) || inFile(base).length > 0 ? [] : null;
    };
    return {
      query,
      lookup: (name) => (inFile(name).length > 0 ? inFile(name) : query(name)),
      reverse: (ip) => {
        const [name] =
          this.#entriesOf(host).find((entry) => entry[1] === ip) ??
          [...this.#owners].find(([, owners]) => [...owners].some((each) => each.ip === ip)) ??
          [];
        if (name !== undefined) return [name];
        // Clients, and hosts that have moved, use addresses without a name.
        return /^(10|127)\./.test(ip) ? [] : null;
      },
    };
  }

  #entriesOf(host: Host): readonly (readonly [name: string, ip: string])[] {
    const { hostname = host.id, extraHosts = [] } = this.#files.get(host) ?? {};
    const entries = [
      ...LOOPBACK.map((ip) => `localhost:${ip}`),
      ...extraHosts,
      `${hostname}:${host.ip}`,
    ];
    return entries.map((entry) => {
      const colon = entry.indexOf(':');
      return [entry.slice(0, colon).toLowerCase(), entry.slice(colon + 1)];
    });
  }
}
