// Connections for the `status` and `clock` hooks. They are reused, because on a busy machine the
// driver's handshakes can exceed the time limit of `status`, and the primary then counts as down.
// They have no login: `hello` needs none, and arbiters and shards lack the cluster's users.

import type { MongoClient } from 'mongodb';
import type { Links } from 'ordeal';
import { discard, open, unlessAborted } from './connection.ts';

/** Hooks are not notified of the end of a run, so an unused connection closes itself. */
const IDLE_MS = 1_500;

const idle = new Map<string, { readonly client: MongoClient; readonly timer: NodeJS.Timeout }>();

/** Runs `work` on the home node. */
export async function withoutLogin<T>(
  links: Links,
  signal: AbortSignal,
  work: (client: MongoClient) => Promise<T>,
): Promise<T> {
  // Another run may have the same address, and other TLS settings.
  const key = JSON.stringify([links.options['session'], links.address('mongodb', links.home)]);
  const client = take(key) ?? (await open(links, links.home));
  // After a slow handshake, the next call still gets the connection.
  if (signal.aborted) keep(key, client);
  signal.throwIfAborted();
  try {
    const result = await unlessAborted(signal, work(client));
    keep(key, client);
    return result;
  } catch (error) {
    discard(client);
    throw error;
  }
}

function keep(key: string, client: MongoClient): void {
  discard(take(key));
  idle.set(key, { client, timer: setTimeout(() => discard(take(key)), IDLE_MS) });
}

function take(key: string): MongoClient | undefined {
  const entry = idle.get(key);
  idle.delete(key);
  clearTimeout(entry?.timer);
  return entry?.client;
}
