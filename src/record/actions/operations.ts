// Recognises GraphQL and JSON-RPC requests, whose route is in the body.

import { type Json, objectIn } from '../../base/json.ts';
import { mainOperations, type Operation } from '../../clients/http/operations.ts';
import { operationPattern } from '../../runtime/calls/protocols/names.ts';
import type { Exchange } from '../exchange.ts';
import { parseJson } from './call.ts';

const REQUEST_FIELD = /^(query|variables|operationName|extensions|id)$/;
const RESPONSE_FIELD = /^(data|errors|extensions)$/;

export function operationOf(body: Json | undefined, exchange: Exchange): Operation | undefined {
  const all = mainOperations(body);
  const isWrite = all.some((each) => each.isWrite);
  if (all.length === 0 || (!isWrite && storesQuery(body, exchange))) return undefined;
  return { name: [...new Set(all.map(({ name }) => operationPattern(name)))].join(','), isWrite };
}

/** Distinguishes a write with a `query` field, such as a saved search, from a GraphQL read. */
function storesQuery(body: Json | undefined, { method, status, responseBody }: Exchange): boolean {
  const hasOther = (value: Json | undefined, expected: RegExp): boolean =>
    Object.keys(objectIn(value)).some((name) => !expected.test(name));
  return (
    method !== 'POST' ||
    hasOther(body, REQUEST_FIELD) ||
    (status > 200 && status < 300) ||
    (status === 200 && hasOther(parseJson(responseBody), RESPONSE_FIELD))
  );
}
