// Converts a request to a stub into the row that checks observe.

import { parse as parseForm } from 'node:querystring';
import type { Json, JsonObject } from '../../base/json.ts';
import { readExactly } from '../http/responses.ts';

export interface StubRequest {
  readonly method: string;
  readonly url: string;
  /** With names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export type RequestRow = {
  readonly method: string;
  readonly path: string;
  readonly query: Json;
  readonly headers: JsonObject;
  readonly body: Json;
};

/** A plain `token` or `key` in a body often identifies an order, so it is kept. */
const SECRET_FIELD =
  /passw(or)?d|secret|(api|access|private)[-_]?key|(api|auth|access|refresh)[-_]?token|client_assertion/i;
const SECRET_HEADER =
  /^(?!.*idempoten).*(authoriz|authentic|auth\b|cookie|credential|signature|hmac|token|key$|secret|passw|^sig$)/i;

export function rowOf({ method, url, headers, body }: StubRequest): RequestRow {
  const [path = '', query = ''] = url.split(/\?(.*)/s);
  return {
    method,
    path,
    query: formOf(query),
    headers,
    body: bodyOf(body, headers['content-type']),
  };
}

export function withoutCredentials(row: RequestRow): JsonObject {
  return {
    ...row,
    query: without(SECRET_HEADER, row.query),
    headers: without(SECRET_HEADER, row.headers),
    body: without(SECRET_FIELD, row.body),
  };
}

function without(names: RegExp, value: Json): Json {
  if (Array.isArray(value)) return value.map((each) => without(names, each));
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([name]) => !names.test(name));
  return Object.fromEntries(kept.map(([name, each]) => [name, without(names, each)]));
}

/** Callers often send JSON with a wrong content type, or with none. */
function bodyOf(text: string, type = ''): Json {
  if (text === '') return null;
  const body = readExactly(text);
  return body === text && /x-www-form-urlencoded/i.test(type) ? formOf(text) : body;
}

function formOf(text: string): Json {
  return { ...parseForm(text, '&', '=', { maxKeys: 0 }) } as JsonObject;
}
