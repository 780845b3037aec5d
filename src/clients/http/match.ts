// Compares a response with the conditions in `ok`, `fail` and `renewOn`.

import { isDeepStrictEqual } from 'node:util';
import { type Json, objectIn } from '../../base/json.ts';
import { containsOrMatches } from '../../base/patterns.ts';
import { REPLACED_HEADER } from '../../base/replaced-response.ts';
import type { ResponseMatch } from '../../config/steps/definition.ts';
import { pathFrom, valueAt } from '../json-path.ts';
import { fill, fillKnown, fillText, isOnePlaceholder, type Scope } from '../template.ts';
import type { HttpResponse } from './send.ts';

/** The fields of a condition that are not JSON paths. */
export const MATCH_FIELDS = ['status', 'location', 'contains'];

/** Keeps a field whose placeholder has no value: without it, the condition would match more. */
export function fillMatch(match: ResponseMatch, scope: Scope): ResponseMatch {
  if (typeof match === 'number') return match;
  return Object.fromEntries(
    Object.entries(match).map(([key, template]) => {
      const isText = typeof template === 'string' && !isOnePlaceholder(template);
      const value = isText ? fillKnown(template, scope) : fill(template, scope);
      return [fillText(key, scope), value === undefined ? template : value];
    }),
  );
}

/**
 * All fields of a condition must match. One without a status matches below `statusLimit`, because a
 * server error may look like a refusal although the request took effect.
 */
export function matches(
  match: ResponseMatch,
  { status, headers, text }: HttpResponse,
  body: Json,
  statusLimit = 500,
): boolean {
  if (headers.has(REPLACED_HEADER)) return false;
  if (typeof match === 'number') return match === status;
  if (status >= statusLimit && !('status' in match || 'location' in match)) return false;
  return Object.entries(match).every(([key, wanted]) => {
    if (key === 'status') return [wanted].flat().includes(status);
    if (key === 'contains') return containsOrMatches(text, String(wanted));
    if (key === 'location') return hasLocation(headers.get('location'), String(wanted));
    const path = pathFrom(key);
    const found = valueAt(body, path);
    const all = path.isSingular ? [found] : ((found ?? []) as readonly Json[]);
    const { exists } = objectIn(wanted);
    if (exists !== undefined) return all.some((each) => each != null) === exists;
    return [found, ...all].some((each) => isDeepStrictEqual(each, wanted));
  });
}

/** `/orders` must not match `/login?next=/orders`. */
function hasLocation(location: string | null, wanted: string): boolean {
  if (location === null) return false;
  return containsOrMatches(/[?=]/.test(wanted) ? location : location.replace(/\?.*/, ''), wanted);
}

/** The fields of a condition other than its status. */
export function detailsOf(match: ResponseMatch): readonly string[] {
  return Object.keys(match).filter((key) => key !== 'status');
}
