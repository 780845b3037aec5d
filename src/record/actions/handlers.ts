// Finds the parts of a request that look like values, but select the application's handler.
// Only one request of each route is swept, so two handlers must not share a route.

import { pathPattern } from '../../runtime/calls/protocols/names.ts';
import type { Slot } from './call.ts';
import { isValueSegment } from './words.ts';

/** After a segment such as `token`, any other word may be a secret. */
const CREDENTIAL_VERB =
  /^(add|all|blacklist|cancel|change|check|close|confirm|create|current|delete|destroy|email|end|exchange|extend|forgot|generate|login|logout|new|obtain|recover|refresh|regenerate|remove|renew|request|reset|revoke|rotate|send|set|start|stop|update|validate|verify)([-_][a-z]+)?$/;
const SELECTOR = /^(action|intent|op|operation|cmd|command)$/;
const OVERRIDE = /^x-(http-)?method(-override)?$/;
const ACRONYM = /(?<=[a-z]{3})[A-Z]{2,5}(?=[A-Z][a-z]{2}|$)/g;

/** Whether a path segment is a value, by its form alone. */
export function looksLikeParameter(segment: string, previous: string, method: string): boolean {
  if (CREDENTIAL_VERB.test(segment)) return false;
  const words = method === 'POST' ? wordsOf(segment) : [segment];
  return words.some((word) => pathPattern(`/${previous}/${word}`).endsWith('{id}'));
}

/** The `pay` in `/orders/7:pay`, `?action=pay` or `intent=pay`, or an empty string. */
export function handlerOf(slots: readonly Slot[]): string {
  const names = slots.flatMap(({ place, key, parent, text, isParameter }) => {
    if (place === 'path') return (isParameter && /:([a-z]+)$/i.exec(text)?.[1]) || [];
    return place !== 'cookie' && !parent && SELECTOR.test(key) ? text : [];
  });
  const isName = (text: string): boolean => text !== '' && !wordsOf(text).some(isValueSegment);
  return [...new Set(names.filter(isName))].join(',');
}

/** The method that replaces POST. `content` has the query and the body. */
export function overrideOf(content: string, slots: readonly Slot[]): string | undefined {
  const header = slots.find(({ place, key }) => place === 'header' && OVERRIDE.test(key));
  const field = /(?:(?:^|&)_method=|"_method"[\s:"]+)(\w+)/i.exec(content)?.[1];
  return /^(PUT|PATCH|DELETE)$/.exec((header?.text ?? field ?? '').toUpperCase())?.[0];
}

/** Splits names such as `post.create` and `keys:importCSV`. */
function wordsOf(name: string): readonly string[] {
  return name.split(/[.:,]/).map((word) => word.replace(ACRONYM, ''));
}
