// Finds the tokens in HTTP messages, whether or not a step captures them.

import { unescape as decodePercent } from 'node:querystring';
import type { Json } from '../../base/json.ts';
import { isCredential, namesCredential } from '../../base/secrets/credential-name.ts';
import { looksGenerated } from '../../base/secrets/looks-generated.ts';
import { readExactly } from './responses.ts';

/** Longer than the `Bearer` of a `token_type`, and short enough for a header. */
const LENGTH = { minimum: 12, maximum: 16 * 1024 };
/** A login returns a few tokens near the top. The rest of a long list is the application's data. */
const FIELDS_MAX = 1_000;
const SESSION_NAME = /(jwt|session|session[-_]?(id|key)|[cx]srf|auth|^sid)$/i;
const JWT = /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/;

/**
 * The values of fields such as `refresh_token`. Except in a successful login, they must look random:
 * `{ "password": "is too short" }` has no secret.
 */
export function tokensIn(body: Json, isLogin = false): readonly string[] {
  const tokens: string[] = [];
  const fields: [name: string, value: Json][] = [['', body]];
  for (const [name, value] of fields) {
    if (typeof value === 'string' && isToken(name, value, isLogin)) tokens.push(value);
    if (typeof value !== 'object' || value === null) continue;
    const room = FIELDS_MAX - fields.length;
    if (Array.isArray(value)) for (const item of value.slice(0, room)) fields.push([name, item]);
    else for (const field of Object.entries(value).slice(0, room)) fields.push(field);
  }
  return tokens;
}

export function tokensInHeaders(headers: Iterable<readonly [string, string]>): readonly string[] {
  return [...headers].flatMap(([name, value]) => {
    if (name === 'set-cookie') return tokensInCookie(/=([^;]*)/.exec(value)?.[1] ?? '');
    if (name === 'location')
      return tokensIn(Object.fromEntries(new URLSearchParams(value.replace(/^.*?[?#]/, ''))));
    return tokensIn({ [name]: value.replace(/^\w+ /, '') });
  });
}

/** A server logs the id inside a signed cookie (`s:ID.SIGNATURE`), or a field of its Base64 JSON. */
function tokensInCookie(cookie: string): readonly string[] {
  const text = decodePercent(cookie);
  const id = /^s:(.+)\./.exec(text)?.[1] ?? '';
  const [encoded = ''] = text.split(/\.|--/, 1);
  const data = text.startsWith('eyJ') && readExactly(Buffer.from(encoded, 'base64').toString());
  return tokensIn({ cookie: [cookie, id], data });
}

function isToken(name: string, value: string, isLogin: boolean): boolean {
  if (value.length < LENGTH.minimum) return false;
  if (isLogin && namesCredential(name)) return true;
  if (value.length > LENGTH.maximum || /\s/.test(value)) return false;
  if (JWT.test(value)) return true;
  return (isCredential(name) || SESSION_NAME.test(name)) && looksRandom(value);
}

/** In URL-safe Base64, separators may leave only short words. */
function looksRandom(value: string): boolean {
  return looksGenerated(value) || looksGenerated(value.replace(/[-_+/]/g, ''));
}
