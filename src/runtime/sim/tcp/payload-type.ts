// Names a payload for traces, triggers and coverage. There are few different names, and they
// contain no headers, query strings, arguments or values, because those may be secret.

import type { End } from '../../links/exchange-tap.ts';

export const OPAQUE = 'data';

const HEAD_BYTES = 64;
const HTTP_REQUEST = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) \/([^/?# ]*)/;
/** A first path segment that is a word or a version, rather than an identifier or a token. */
const ROUTE = /^(?:[a-z_.-]{0,16}|v\d)$/;
const HTTP_RESPONSE = /^HTTP\/1\.[01] (\d{3})/;
const REDIS_COMMAND = /^\*\d+\r\n\$\d+\r\n([A-Za-z]{2,20})\r\n/;
/** A Query or Parse message. */
const POSTGRESQL_STATEMENT =
  /^(?:Q\0.{3}|P\0.{3}[^\0]*\0)\s*(SELECT|INSERT|UPDATE|DELETE|BEGIN|COMMIT|ROLLBACK)\b/is;

export function payloadType(bytes: Uint8Array, from: End): string {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));
  if (from === 'callee') return HTTP_RESPONSE.exec(head)?.[1] ?? OPAQUE;
  const [, method, route = ''] = HTTP_REQUEST.exec(head) ?? [];
  if (method !== undefined) return `${method} /${ROUTE.test(route) ? route : '*'}`;
  const command = REDIS_COMMAND.exec(head) ?? POSTGRESQL_STATEMENT.exec(head);
  return command?.[1]?.toUpperCase() ?? OPAQUE;
}
