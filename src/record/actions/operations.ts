// Recognises GraphQL and JSON-RPC requests, whose route is in the body.

import { type Json, objectIn } from '../../base/json.ts';
import { operationPattern } from '../../runtime/calls/protocols/names.ts';
import type { Exchange } from '../exchange.ts';
import { parseJson } from './call.ts';

const REQUEST_FIELD = /^(query|variables|operationName|extensions|id)$/;
const RESPONSE_FIELD = /^(data|errors|extensions)$/;

export interface Operation {
  readonly name: string;
  readonly isWrite: boolean;
}

export function isDocument(value: Json | undefined): value is string {
  return (
    typeof value === 'string' &&
    /^(\s|#.*\n)*((query|mutation|fragment)\b[^{]*)?\{\s*[\w.#]/.test(value)
  );
}

/** A batch is named after all of its writes. */
export function operationOf(body: Json | undefined, exchange: Exchange): Operation | undefined {
  const all = (Array.isArray(body) ? body : [body]).flatMap(operationsIn);
  if (all.length === 0) return undefined;
  const writes = all.filter(({ isWrite }) => isWrite);
  if (writes.length === 0 && storesQuery(body, exchange)) return undefined;
  const names = (writes.length > 0 ? writes : all).map(({ name }) => operationPattern(name));
  return { name: [...new Set(names)].join(','), isWrite: writes.length > 0 };
}

export function hasErrors(response: Json | undefined): boolean {
  if (Array.isArray(response)) return response.some(hasErrors);
  const { error, errors } = objectIn(response);
  return Boolean(error) || (Array.isArray(errors) && errors.length > 0);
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

function operationsIn(body: Json | undefined): readonly Operation[] {
  const { jsonrpc, method, query, operationName, extensions } = objectIn(body);
  if (jsonrpc !== undefined && typeof method === 'string') return [{ name: method, isWrite: true }];
  if (isDocument(query)) return rootFields(query, operationName);
  // A persisted query does not show whether it is a mutation.
  const isPersisted = extensions !== undefined && typeof operationName === 'string';
  return isPersisted ? [{ name: operationName, isWrite: true }] : [];
}

function rootFields(document: string, selected: Json | undefined): readonly Operation[] {
  const bare = document
    .replace(/"""[\s\S]*?"""|"(?:[^"\\]|\\.)*"|#.*/g, '')
    .replace(/\([^)]*\)|@\w+|\w+\s*:|__typename/g, ' ');
  const fields: Operation[] = [];
  let head: string[] = [];
  let depth = 0;
  for (const [token] of bare.matchAll(/\w+|[{}]/g)) {
    if (token === '{') depth++;
    else if (token === '}') head = --depth === 0 ? [] : head;
    else if (depth === 0) head.push(token);
    else if (depth === 1 && head[0] !== 'fragment' && (!selected || head[1] === selected))
      fields.push({ name: token, isWrite: head[0] === 'mutation' });
  }
  return fields;
}
