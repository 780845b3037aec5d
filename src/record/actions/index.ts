// Turns a recorded test session into the routes that may write.

import type { Exchange, SeenWrite } from '../exchange.ts';
import type { Call } from './call.ts';
import { parseCall } from './parse-call.ts';
import { type Route, routesOf } from './routes.ts';
import { SecretVariables } from './secrets.ts';
import { trace } from './trace.ts';
import { soleWritesOf, writingReads } from './writing-reads.ts';

export interface DraftRoute extends Route {
  /** Set for a GET or a query. Only a replay can show whether `writes` are its own. */
  readonly isRead: boolean;
  readonly writes: readonly SeenWrite[];
}

export interface Recording {
  readonly calls: readonly Call[];
  readonly routes: readonly DraftRoute[];
  readonly secrets: SecretVariables;
  /** The statements during reads that were ignored. */
  readonly bookkeeping: readonly SeenWrite[];
}

/** `tables` are those that the application read or wrote. `configured` are its secrets. */
export function draftRoutes(
  exchanges: readonly Exchange[],
  tables: Iterable<string> = [],
  configured: readonly string[] = [],
): Recording {
  const calls = exchanges.map(parseCall);
  const secrets = new SecretVariables(trace(calls, tables), configured);
  const writes = routesOf(calls.filter(({ isWrite }) => isWrite));
  const reads = writingReads(routesOf(calls.filter(({ isWrite }) => !isWrite)), writes);
  const routes = writes.map(
    (route): DraftRoute => ({ ...route, isRead: false, writes: soleWritesOf(route) }),
  );
  for (const { suspected, ...route } of reads.routes) {
    // A GraphQL query and a mutation may have the same name.
    const name = route.name + (writes.some((each) => each.name === route.name) ? '-read' : '');
    routes.push({ ...route, name, isRead: true, writes: suspected });
  }
  const bookkeeping = [...new Map(reads.ignored.map((write) => [write.key, write])).values()];
  return { calls, routes, secrets, bookkeeping };
}
