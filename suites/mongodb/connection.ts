// Connections to single members of a replica set, and a client's choice of the primary.

import type { Db, MongoClient, MongoServerError } from 'mongodb';
import { attempt, fail, type Links, type NodeId, type Outcome } from 'ordeal';

export const DATABASE = 'ordeal';

const CONNECT_TIMEOUT_MS = 1_000;
const NOT_WRITABLE_PRIMARY = 10_107;
const DUPLICATE_KEY = 11_000;

/** The connection is direct, because clients may not reach the addresses that members advertise. */
export async function connect(links: Pick<Links, 'address'>, node?: NodeId): Promise<MongoClient> {
  const { MongoClient } = await import('mongodb');
  const { host, port } = links.address('mongo', node);
  const url = `mongodb://${host}:${port}`;
  // Older drivers lack this option, and reject unknown ones.
  const canPoll = 'serverMonitoringMode' in new MongoClient(url).options;
  const client = new MongoClient(url, {
    directConnection: true,
    retryReads: false,
    retryWrites: false,
    ...(canPoll && { serverMonitoringMode: 'poll' }),
    connectTimeoutMS: CONNECT_TIMEOUT_MS,
    serverSelectionTimeoutMS: CONNECT_TIMEOUT_MS,
  });
  return client.connect();
}

/**
 * Whether the server rejected a write before applying it. A `MongoWriteConcernError` can have the
 * same code, but its write was applied and may survive.
 */
export function isRejected(error: unknown): boolean {
  const { name, code } = error as MongoServerError;
  return name === 'MongoServerError' && (code === NOT_WRITABLE_PRIMARY || code === DUPLICATE_KEY);
}

/**
 * A client stays with its primary until an operation fails, even if that node is isolated from the
 * other members. The next operation uses the first member that reports being primary.
 */
export class Primary {
  readonly #links: Links;
  readonly #members = new Map<NodeId, Promise<MongoClient>>();
  #current: Db | null = null;

  constructor(links: Links) {
    this.#links = links;
  }

  async write<T>(
    signal: AbortSignal,
    work: (database: Db) => Promise<T | Outcome<T>>,
  ): Promise<T | Outcome<T>> {
    return attempt(() => this.#run(signal, work), { definite: isRejected });
  }

  async read<T>(signal: AbortSignal, work: (database: Db) => Promise<T>): Promise<T | Outcome<T>> {
    return this.#run(signal, async (database) => {
      // Over a direct connection, a member still serves reads after it has stepped down.
      await requirePrimary(database, signal);
      return work(database);
    });
  }

  close(): void {
    void Promise.allSettled([...this.#members.values()].map(async (each) => (await each).close()));
  }

  async #run<T>(
    signal: AbortSignal,
    work: (database: Db) => Promise<T | Outcome<T>>,
  ): Promise<T | Outcome<T>> {
    try {
      this.#current ??= await Promise.any(
        this.#links.nodes.map((node) => this.#asPrimary(node, signal)),
      );
    } catch (error) {
      return fail('not-leader', (error as AggregateError).errors.join('; '));
    }
    signal.throwIfAborted();
    try {
      return await unlessAborted(signal, work(this.#current));
    } catch (error) {
      this.#current = null;
      throw error;
    }
  }

  async #asPrimary(node: NodeId, signal: AbortSignal): Promise<Db> {
    const connecting =
      this.#members.get(node) ??
      connect(this.#links, node).catch((error: unknown) => {
        this.#members.delete(node);
        throw error;
      });
    this.#members.set(node, connecting);
    const database = (await connecting).db(DATABASE);
    await requirePrimary(database, signal);
    return database;
  }
}

/** Older drivers keep waiting for a reply after `close`, and a late result makes a run inconclusive. */
export function unlessAborted<T>(signal: AbortSignal, result: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason);
    signal.addEventListener('abort', abort);
    void result.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}

async function requirePrimary(database: Db, signal: AbortSignal): Promise<void> {
  const { isWritablePrimary } = await database.command({ hello: 1 }, { signal });
  if (isWritablePrimary !== true) throw new Error('the member is not primary');
}
