// Recognises GraphQL and JSON-RPC requests, whose route is in the body.

import { type Json, objectIn } from '../../base/json.ts';
import { operationPattern } from '../../runtime/calls/protocols/names.ts';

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
export function operationOf(body: Json | undefined): Operation | undefined {
  const all = (Array.isArray(body) ? body : [body]).flatMap(operationsIn);
  if (all.length === 0) return undefined;
  const writes = all.filter(({ isWrite }) => isWrite);
  const names = (writes.length > 0 ? writes : all).map(({ name }) => operationPattern(name));
  return { name: [...new Set(names)].join(','), isWrite: writes.length > 0 };
}

export function hasErrors(response: Json | undefined): boolean {
  if (Array.isArray(response)) return response.some(hasErrors);
  const { error, errors } = objectIn(response);
  return Boolean(error) || (Array.isArray(errors) && errors.length > 0);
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
