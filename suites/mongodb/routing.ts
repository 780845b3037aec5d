// One client's choice of a server. The client stays with that server until an operation fails, even
// if the server is isolated from the other members.

import { setTimeout as delay } from 'node:timers/promises';
import type { MongoClient } from 'mongodb';
import { fail, type Links, type NodeId, type Outcome } from 'ordeal';
import { CONNECT_TIMEOUT_MS, connect, discard, unlessAborted } from './connection.ts';
import { type Hello, helloOf, isRouter } from './status.ts';

/** `home` is the client's own node, in any role. */
export type Wanted = 'primary' | 'secondary' | 'home';

export interface Target {
  readonly node: NodeId;
  readonly client: MongoClient;
  readonly hello: Hello;
}

/** Without a pause after a failed search, the clients' handshakes would slow down an election. */
const SEARCH_PAUSE_MS = 250;
/** A proxy may keep a connection on a former primary, so a client reconnects about every 2 s. */
const SEARCHES_PER_CONNECTION = 8;

export function suits(hello: Hello, wanted: Wanted, isHome: boolean): boolean {
  if (isRouter(hello)) return isHome;
  // A request that bypassed the routers would see only one shard.
  if (hello.lastCommittedOpTime !== undefined || hello.configsvr !== undefined) return false;
  if (wanted === 'primary') return hello.isWritablePrimary === true;
  return wanted === 'home' || (hello.secondary === true && !hello.hidden);
}

export class Routing {
  readonly #links: Links;
  readonly #clients = new Map<NodeId, Promise<MongoClient>>();
  readonly #chosen = new Map<Wanted, Target>();
  #failedSearches = 0;

  constructor(links: Links) {
    this.#links = links;
  }

  /** Runs `work` once, on the first kind of server that is available. */
  async run<T>(
    kinds: readonly Wanted[],
    signal: AbortSignal,
    work: (target: Target, wanted: Wanted) => Promise<T | Outcome<T>>,
  ): Promise<T | Outcome<T>> {
    let reasons = '';
    for (const wanted of kinds) {
      const target = await this.#choose(wanted, signal).catch((error: AggregateError) => {
        reasons = (error.errors ?? [error]).join('; ');
      });
      if (!target || signal.aborted) continue;
      this.#links.routedTo?.(target.node);
      try {
        return await unlessAborted(signal, work(target, wanted));
      } catch (error) {
        this.#disconnect(target.node);
        throw error;
      }
    }
    if (++this.#failedSearches % SEARCHES_PER_CONNECTION === 0) this.close();
    await Promise.allSettled([delay(SEARCH_PAUSE_MS, undefined, { signal })]);
    // A refusal counts as the healthy answer of a follower, which an unreachable node is not.
    return fail(kinds.includes('home') ? 'client-error' : 'not-leader', reasons);
  }

  close(): void {
    for (const node of this.#clients.keys()) this.#disconnect(node);
  }

  async #choose(wanted: Wanted, signal: AbortSignal): Promise<Target> {
    signal.throwIfAborted();
    const { home, nodes } = this.#links;
    const search = (among: readonly NodeId[]): Promise<Target> =>
      unlessAborted(signal, Promise.any(among.map((node) => this.#inspect(node, wanted))));
    const target = this.#chosen.get(wanted) ?? (await search(wanted === 'home' ? [home] : nodes));
    this.#chosen.set(wanted, target);
    return target;
  }

  async #inspect(node: NodeId, wanted: Wanted): Promise<Target> {
    const connecting = this.#clients.get(node) ?? connect(this.#links, node);
    this.#clients.set(node, connecting);
    try {
      const client = await connecting;
      const hello = await unlessAborted(AbortSignal.timeout(CONNECT_TIMEOUT_MS), helloOf(client));
      if (suits(hello, wanted, node === this.#links.home)) return { node, client, hello };
    } catch (error) {
      if (this.#clients.get(node) === connecting) this.#disconnect(node);
      throw error;
    }
    throw new Error(`${node} is not available as ${wanted}`);
  }

  #disconnect(node: NodeId): void {
    discard(this.#clients.get(node));
    this.#clients.delete(node);
    for (const [wanted, target] of this.#chosen)
      if (target.node === node) this.#chosen.delete(wanted);
  }
}
