// Executes a database step on the primary among a service's instances, over a new connection.

import type { Json } from '../../base/json.ts';
import type { DatabaseConnection, Driver, Query } from './driver.ts';

/** The query is sent at most once. Aborting closes all connections, and rejects immediately. */
export async function queryPrimary(
  driver: Driver,
  targets: readonly Parameters<Driver>[0][],
  query: Query,
  signal: AbortSignal,
): Promise<readonly Json[]> {
  signal.throwIfAborted();
  let abort: (reason: unknown) => void = () => undefined;
  const aborted = new Promise<never>((_, reject) => {
    abort = reject;
  });
  const onAbort = (): void => abort(signal.reason);
  signal.addEventListener('abort', onAbort);
  const connections = targets.map((target) => driver(target, abort));
  try {
    const primary = await Promise.race([aborted, findPrimary(connections)]);
    signal.throwIfAborted();
    return await Promise.race([aborted, primary.query(query)]);
  } finally {
    signal.removeEventListener('abort', onAbort);
    await Promise.allSettled(connections.map(async (each) => (await each).close()));
  }
}

/** Connects to all at once, so that the timeouts of unreachable instances do not add up. */
export async function findPrimary<Connection extends DatabaseConnection>(
  connections: readonly Promise<Connection>[],
): Promise<Connection> {
  let reason: unknown = Object.assign(
    new Error('the service has no primary, only read-only replicas'),
    {
      code: 'ECONNREFUSED',
    },
  );
  const attempts = connections.map(async (loading) => {
    try {
      const connection = await loading;
      return (await connection.open()) ? connection : null;
    } catch (error) {
      reason = error;
      return null;
    }
  });
  for (const attempt of attempts) {
    const primary = await attempt;
    if (primary !== null) return primary;
  }
  throw reason;
}
