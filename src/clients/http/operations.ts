// Names the operations in the body of a GraphQL or JSON-RPC request.

import { type Json, objectIn } from '../../base/json.ts';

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
export function mainOperations(body: Json | undefined): readonly Operation[] {
  const all = (Array.isArray(body) ? body : [body]).flatMap(operationsIn);
  return all.some(({ isWrite }) => isWrite) ? all.filter(({ isWrite }) => isWrite) : all;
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
