// Classifies fields by the naming conventions of HTTP APIs. Keys are in kebab case.

import { isCredential, looksGenerated } from '../../base/secrets/secret-values.ts';
import { pathPattern } from '../../runtime/calls/protocols/names.ts';
import type { Slot } from './call.ts';

export const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
export const EMAIL = /^[^\s@:/]+@[\w.-]+$/;
/** Other endings may be those of file names. */
export const DOMAIN =
  /^([\w-]+\.)+([a-z]+\.|com|org|net|test|example|internal|invalid|local|localhost)$/;
export const ID_KEY = /(^|-)(id|uu?id|guid|iid|pk|number|slug|sha|key|code|ref|reference)s?$/;
export const VERSION_KEY = /(^|-)(version|rev|revision|etag)$/;
export const USER_KEY = /(^|-)(user|user-?name|login|e?mail(-address)?|handle|identi(ty|fier))$/;
export const NAME_KEY = /name$|(^|-)(title|e?mail|slug|login|handle|label|subject|alias)$/;
export const TEXT_KEY = /(^|-)(description|body|content|text|bio|comment|message|notes?|summary)$/;
export const REQUEST_KEY = /idempoten|(request|correlation|mutation)-id$|nonce$/;
export const CSRF_KEY = /[cx]srf|authenticity|verification-?token/;
/** The enclosing field names such a value, as in `password: { first, second }`. */
const WRAPPED_KEY = /^(value|content|key|plain|first|second|new|old|current|confirm(ation)?)$/;

export function kebab(name: string): string {
  const words = name.replace(/([a-z\d])([A-Z])/g, '$1-$2').toLowerCase();
  return words.replace(/[^a-z\d]+/g, '-').replace(/^-|-$/g, '');
}

/** `categories` and `category-id` have the same noun. A bare `id` has none. */
export function nounOf(key: string): string {
  const words = key.replace(/(^|-)(id|uu?id|guid|iid|pk|number|slug)s?$/, '').split('-');
  return (words.at(-1) ?? '').replace(/(ie|y|s*e?)s?$/, '');
}

/** The nouns of a route's topic. The last one usually names its resource. */
export function nounsOf(topic: string): readonly string[] {
  return topic
    .replace(/-(create|add|new|update|edit|delete|remove)$/, '')
    .split('-')
    .map(nounOf);
}

export function isPassword({ key, text, place }: Slot): boolean {
  return (
    (place === 'body' || place === 'basic' || place === 'query') &&
    /passw(or)?d|passphrase|(^|-)(pass|pwd?)\d?$/.test(key) &&
    !/token|code|length|hint/.test(key) &&
    !isTrivial(text)
  );
}

export function isSecretKey(key: string): boolean {
  return (
    isCredential(key) ||
    CSRF_KEY.test(key) ||
    /(^|-)(auth|authentication|(auth|admin|client|license|service|subscription)-key|jwt|otp|pin|sid|session|session-?id|signature)$|^x-.*key$/.test(
      key,
    )
  );
}

export function isSecret(slot: Slot): boolean {
  const { place, key, parent = '', text, isParameter } = slot;
  if (isTrivial(text) || REQUEST_KEY.test(key)) return false;
  if (place === 'path')
    return isParameter === true && !isSmall(text) && isSecretKey(key.replace(/s$/, ''));
  if (isCredential(parent) && WRAPPED_KEY.test(key)) return true;
  return place === 'cookie' || isPassword(slot) || isSecretKey(key);
}

export function isRandom(text: string): boolean {
  return text.length >= 16 && /^[\w+/=.~|%-]+$/.test(text) && looksGenerated(text);
}

/** Whether unrelated resources may have this id too. */
export function isSmall(text: string): boolean {
  return /^\d{1,8}$/.test(text);
}

export function isValueSegment(segment: string): boolean {
  return pathPattern(`/${segment}`) !== `/${segment}`;
}

export function isTrivial(text: string): boolean {
  return /^(0|true|false|null|on|off|)$/.test(text);
}

export function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function escapeRegex(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
