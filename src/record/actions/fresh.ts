// Templates for values that differ each time an action runs. An integer `{id}` has ten digits.

import type { Chosen } from './call.ts';
import { DOMAIN, EMAIL, UUID } from './words.ts';

/** Keeps the format of the recorded value. `ordinal` distinguishes the values of one action. */
export function freshValue(
  { kind, slot: { text } }: Chosen,
  ordinal: number,
  literal: (text: string) => string,
): string {
  const tag = ordinal.toString(36);
  const hex = ordinal.toString(16);
  if (kind === 'password') return `Zq${tag}!{id}-xW`;
  if (UUID.test(text)) return `${hex.padStart(8, '0')}-0000-4000-8000-00{id}`;
  if (/^\d+$/.test(text)) return '{id}';
  if (/^[\da-f]{16,}$/.test(text)) return `${hex.padStart(text.length - 10, 'f')}{id}`;
  if (EMAIL.test(text)) return `o${tag}{id}${literal(text.slice(text.indexOf('@')))}`;
  if (DOMAIN.test(text)) return `o${tag}{id}.${literal(text)}`;
  if (/^https?:\/\/[^\s#]+$/.test(text))
    return `${literal(text)}${text.includes('?') ? '&' : '?'}ordeal=${tag}{id}`;
  if (text.startsWith('/')) return `/o${tag}{id}${literal(text)}`;
  if (/^\+\d{8,}$/.test(text)) return `${text.slice(0, Math.max(2, text.length - 10))}{id}`;
  const extension = /\.[a-z]{2,4}$/.exec(text)?.[0] ?? '';
  if (text.includes(' ') && extension === '') return `${literal('Ordeal test ')}${tag}{id}`;
  return /^[A-Z\d_-]+$/.test(text) ? `O${tag.toUpperCase()}{id}` : `o${tag}{id}${extension}`;
}
