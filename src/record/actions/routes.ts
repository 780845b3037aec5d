// Groups the writes of a session by route, and names each route.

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

export function routesOf(calls: readonly Call[]): readonly Route[] {
  const writes = calls.filter(({ isWrite }) => isWrite);
  const working = new Set(writes.filter(({ succeeded }) => succeeded).map(requestOf));
  const byPath = new Map(
    writes
      .filter(({ succeeded }) => succeeded)
      .map((call) => [withoutHandler(call), requestOf(call)]),
  );
  const groups = new Map<string, Call[]>();
  for (const call of writes) {
    const request = requestOf(call);
    // Tests of errors use invented values, as in `DELETE /articles/unknown`.
    const isInvented = !working.has(request) && [400, 401, 403, 404].includes(call.exchange.status);
    const general = isInvented ? [...working].find((each) => covers(each, request)) : undefined;
    const isUnknownHandler =
      !working.has(request) && [400, 404, 422].includes(call.exchange.status);
    const sibling = isUnknownHandler ? byPath.get(withoutHandler(call)) : undefined;
    append(groups, general ?? sibling ?? request, call);
  }
  const names = [...groups.keys()].map(kebab);
  return [...groups].map(([request, group]) => {
    const name = kebab(request);
    const isUnique = names.indexOf(name) === names.lastIndexOf(name);
    const hash = createHash('sha256').update(request).digest('hex').slice(0, 6);
    return { name: isUnique ? name : `${name}-${hash}`, request, calls: group };
  });
}

function withoutHandler(call: Call): string {
  return requestOf({ ...call, handler: '' });
}

function covers(pattern: string, request: string): boolean {
  const parts = request.split('/');
  const wanted = pattern.split('/');
  return (
    parts.length === wanted.length &&
    wanted.every((part, index) => part === '{id}' || part === parts[index])
  );
}
