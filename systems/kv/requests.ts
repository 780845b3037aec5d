// What clients may ask, and how it is told apart from nonsense.

import type { Json } from '../../src/base/json.ts';
import type { Body } from '../../src/node/types.ts';
import type { KvCommand, KvOperation } from './machine.ts';

export type KvRequest =
  | { readonly kind: 'read'; readonly key: string }
  | { readonly kind: 'watch'; readonly key: string; readonly after: number }
  | { readonly kind: 'watch-node'; readonly key: string; readonly place: number }
  | { readonly kind: 'command'; readonly command: KvCommand }
  | { readonly kind: 'status' }
  | { readonly kind: 'unsupported' }
  | { readonly kind: 'malformed'; readonly why: string };

/**
 * `{type: 'read', key}`, `{type: 'watch', key, after}` (how many items of the list are known),
 * `{type: 'watch_node', key, place}` (tells when it is gone), `{type: 'open_session', session_ms}`
 * (how long it lives without a sign of life; absent: for good), `{type: 'keep_alive', session}`,
 * `{type: 'status'}`, and with `session` and `sequence` (a whole number from 1): `{type: 'write',
 * key, value}`, `{type: 'cas', key, from, to}`, `{type: 'append', key, value}`, `{type: 'delete',
 * key}`, and for ephemeral nodes below a key `{type: 'create', key, value}`, `{type: 'remove', key,
 * value}` (their names), `{type: 'list', key}`.
 */
export function parseRequest(body: Body): KvRequest {
  const { key, session, sequence } = body;
  switch (body.type) {
    case 'status':
      return { kind: 'status' };
    case 'open_session': {
      const lengthMs = body['session_ms'];
      const command = { kind: 'open-session', ...(isCount(lengthMs) && { lengthMs }) } as const;
      return { kind: 'command', command };
    }
    case 'keep_alive':
      return isCount(session)
        ? { kind: 'command', command: { kind: 'keep-alive', session } }
        : malformed('session must be a whole number from 1');
    case 'read':
      return typeof key === 'string' ? { kind: 'read', key } : malformed('key must be a string');
    case 'watch': {
      const after = body['after'];
      if (typeof key !== 'string') return malformed('key must be a string');
      if (after !== 0 && !isCount(after)) return malformed('after must be a whole number');
      return { kind: 'watch', key, after };
    }
    case 'watch_node': {
      const place = body['place'];
      return typeof key === 'string' && isCount(place)
        ? { kind: 'watch-node', key, place }
        : malformed('key must be a string and place a whole number from 1');
    }
    case 'write':
    case 'cas':
    case 'append':
    case 'delete':
    case 'create':
    case 'remove':
    case 'list': {
      if (typeof key !== 'string') return malformed('key must be a string');
      if (!isCount(session) || !isCount(sequence)) {
        return malformed('session and sequence must be whole numbers from 1');
      }
      const operation = parseOperation(body, key);
      if (operation === null) return malformed(`${body.type} lacks a value`);
      return { kind: 'command', command: { kind: 'operation', session, sequence, operation } };
    }
    default:
      return { kind: 'unsupported' };
  }
}

function parseOperation(body: Body, key: string): KvOperation | null {
  const { value, from, to } = body;
  switch (body.type) {
    case 'write':
      return value === undefined ? null : { f: 'write', key, value };
    case 'append':
      return value === undefined ? null : { f: 'append', key, value };
    case 'cas':
      return from === undefined || to === undefined ? null : { f: 'cas', key, from, to };
    case 'delete':
    case 'list':
      return { f: body.type, key };
    case 'create':
    case 'remove':
      return typeof value === 'string' ? { f: body.type, key, value } : null;
    default:
      return null;
  }
}

function isCount(value: Json | undefined): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 1;
}

function malformed(why: string): KvRequest {
  return { kind: 'malformed', why };
}
