// Connections for the `status` and `clock` hooks. They are reused, because on a busy machine the
// driver's handshakes can exceed the time limit of `status`, and the primary then counts as down.
// They have no login: `hello` needs none, and arbiters and shards lack the cluster's users.

import type { MongoClient } from 'mongodb';
import type { Links } from 'ordeal';
import { CONNECT_TIMEOUT_MS, discard, open, unlessAborted } from './connection.ts';

/** Hooks are not notified of the end of a run, so an unused connection closes itself. */
const IDLE_MS = 1_500;

interface Shared {
  readonly client: Promise<MongoClient>;
  users: number;
  timer?: NodeJS.Timeout;
}

const connections = new Map<string, Shared>();

/** Runs `work` on the home node. Concurrent calls share the connection. */
export async function withoutLogin<T>(
  links: Links,
  signal: AbortSignal,
  work: (client: MongoClient) => Promise<T>,
): Promise<T> {
  // Another run may have the same address, and other TLS settings.
  const key = JSON.stringify([links.options['session'], links.address('mongodb', links.home)]);
  const shared = connections.get(key) ?? { client: open(links, links.home), users: 0 };
  const forget = (): void => {
    if (connections.get(key) === shared) connections.delete(key);
  };
  connections.set(key, shared);
  clearTimeout(shared.timer);
  shared.users++;
  try {
    // A call that outlasts its signal here still leaves the connection for the next one.
    const client = await shared.client;
    const limit = signal.aborted ? AbortSignal.timeout(CONNECT_TIMEOUT_MS) : signal;
    return await unlessAborted(limit, work(client));
  } catch (error) {
    forget();
    throw error;
  } finally {
    if (--shared.users === 0) {
      shared.timer = setTimeout(() => {
        forget();
        discard(shared.client);
      }, IDLE_MS);
    }
  }
}
