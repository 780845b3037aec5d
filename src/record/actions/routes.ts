// Groups the calls of a session by route, and names each route.

import { createHash } from 'node:crypto';
import { append, type Call, segmentsOf } from './call.ts';
import { kebab } from './words.ts';

export interface Route {
  readonly name: string;
  readonly request: string;
  readonly calls: readonly Call[];
}

/** For example, `POST /feeds/{id}` or `POST /graphql createOrder`. */
export function requestOf(call: Call): string {
  const path = segmentsOf(call).map(({ isParameter, text }) => (isParameter ? '{id}' : text));
  return `${call.verb} /${path.join('/')} ${call.operation || call.handler}`.trim();
}

/** A refused `POST /orders/bulk` keeps its own route, because `bulk` need not be an invented id. */
export function routesOf(calls: readonly Call[]): readonly Route[] {
  const groups = new Map<string, Call[]>();
  for (const call of calls) append(groups, requestOf(call), call);
  const names = new Map<string, string[]>();
  for (const request of groups.keys()) append(names, kebab(request), request);
  return [...groups].map(([request, group]) => {
    const name = kebab(request);
    const isUnique = names.get(name)?.length === 1;
    const hash = createHash('sha256').update(request).digest('hex').slice(0, 6);
    return { name: isUnique ? name : `${name}-${hash}`, request, calls: group };
  });
}
