// Follows the redirections of Redis Cluster. A command that is answered with MOVED or ASK was not
// executed, so it is safe to send it again.

import type { Redis } from 'ioredis';
import { attempt, type NodeId, type Outcome } from 'ordeal';
import { clusterKey, membersOf } from './cluster.ts';
import type { Connections } from './connections.ts';

const REDIRECTS_MAX = 5;
const REDIRECT = /^(MOVED|ASK) \d+ (\S*)/;
/** Errors with which a cluster node declines a command. */
const DECLINED = /^(MOVED|ASK|CLUSTERDOWN|TRYAGAIN) /;

/** `name` is the key's name on that server. */
export type Command<T> = (server: Redis, name: string) => Promise<T | Outcome<T>>;

export class Redirects {
  readonly #connections: Connections;
  readonly #prefix: string;
  /** The last known owner of each key. An isolated primary gets requests until one fails. */
  readonly #owners = new Map<string, NodeId>();

  constructor(connections: Connections, prefix = '') {
    this.#prefix = prefix;
    this.#connections = connections;
  }

  /** Runs a command on the server that owns `key`. `first` finds a server if none is known. */
  run<T>(key: string, first: () => Promise<Redis>, command: Command<T>): Promise<T | Outcome<T>> {
    return attempt(() => this.#follow(key, first, command), {
      definite: (error) => error instanceof Error && DECLINED.test(error.message),
    });
  }

  async #follow<T>(
    key: string,
    first: () => Promise<Redis>,
    command: Command<T>,
  ): Promise<T | Outcome<T>> {
    let owner = this.#owners.get(key);
    // It is remembered again if it answers.
    this.#owners.delete(key);
    let server = await (owner === undefined ? first() : this.#connections.to('redis', owner));
    const isClustered = this.#connections.isClustered(server);
    if (isClustered) owner = this.#connections.nodeOf(server);
    const name = this.#prefix + (isClustered ? clusterKey(key) : key);
    for (let redirects = 0; ; redirects++) {
      try {
        const result = await command(this.#connections.use(server), name);
        if (owner !== undefined) this.#owners.set(key, owner);
        return result;
      } catch (error) {
        const [, kind, address = ''] = REDIRECT.exec((error as Error).message) ?? [];
        if (kind === undefined || redirects === REDIRECTS_MAX) throw error;
        const node = await this.#nodeAt(address, server).catch(() => Promise.reject(error));
        server = await this.#connections.to('redis', node);
        if (kind === 'MOVED') owner = node;
        else await server.asking().catch(() => Promise.reject(error));
      }
    }
  }

  /**
   * Servers name each other by addresses that a client outside their network may not reach. Their
   * cluster ids identify them from anywhere.
   */
  async #nodeAt(address: string, source: Redis): Promise<NodeId> {
    const members = membersOf(String(await source.call('CLUSTER', 'NODES')));
    const id = members.find(({ addresses }) => addresses.includes(address))?.id;
    return Promise.any(
      this.#connections.nodes.map(async (node) => {
        const server = await this.#connections.to('redis', node);
        if ((await server.call('CLUSTER', 'MYID')) === id) return node;
        throw new Error(`${node} is not ${address}`);
      }),
    );
  }
}
