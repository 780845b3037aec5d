// Finds the read routes, such as GETs and GraphQL queries, during which the application wrote.

import type { SeenWrite } from '../exchange.ts';
import { type Call, writesOf } from './call.ts';
import type { Route } from './routes.ts';

/** Statements on the session and cache tables of web frameworks. */
const BOOKKEEPING =
  /^[^;]* ((django|spring|user|web|http|auth|ci|solid)_?)?(sessions?|cache)(_attributes|_entries|_locks)?$/i;

export interface WritingRead extends Route {
  /** They may also come from a job or from another request. */
  readonly suspected: readonly SeenWrite[];
}

export interface WritingReads {
  /** Each has only the calls with a suspected write. */
  readonly routes: readonly WritingRead[];
  /** The writes that count as bookkeeping. */
  readonly ignored: readonly SeenWrite[];
}

export function writingReads(reads: readonly Route[], writes: readonly Route[]): WritingReads {
  const working = writes.filter(({ calls }) => calls.some(({ succeeded }) => succeeded));
  const [inReads, inWrites] = [routesByStatement(reads), routesByStatement(working)];
  // Middleware makes the same statement in most routes, so the write routes already test it.
  const isBookkeeping = ({ key, name }: SeenWrite): boolean =>
    BOOKKEEPING.test(name) ||
    ((inReads.get(key) ?? 0) > 1 && (inWrites.get(key) ?? 0) > Math.max(2, working.length / 2));
  const suspectsOf = (call: Call): readonly SeenWrite[] =>
    writesOf(call).filter((write) => !write.isOutside && !isBookkeeping(write));
  const routes = reads.flatMap((route): WritingRead | [] => {
    const all = route.calls.filter((call) => suspectsOf(call).length > 0);
    const sole = all.filter((call) => suspectsOf(call).some(({ isSole }) => isSole));
    const seen = all
      .flatMap(suspectsOf)
      .sort((a, b) => Number(a.isSole) - Number(b.isSole) || Number(!a.isLate) - Number(!b.isLate));
    const suspected = [...new Map(seen.map((write) => [write.key, write])).values()];
    return all.length === 0 ? [] : { ...route, calls: sole.length > 0 ? sole : all, suspected };
  });
  return { routes, ignored: reads.flatMap(soleWritesOf).filter(isBookkeeping) };
}

/** The writes during which no other request was in progress. */
export function soleWritesOf({ calls }: Route): readonly SeenWrite[] {
  return calls.flatMap(writesOf).filter(({ isSole, isOutside }) => isSole && !isOutside);
}

/** The writes just after a response of the route, or beside another request. */
export function nearbyWritesOf({ calls }: Route): readonly SeenWrite[] {
  return calls.flatMap(writesOf).filter(({ isSole, isOutside }) => !isSole && !isOutside);
}

function routesByStatement(routes: readonly Route[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const route of routes) {
    for (const key of new Set(soleWritesOf(route).map((write) => write.key)))
      counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}
