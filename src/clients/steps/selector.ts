// Selects values from a reply, for captures, rows and the next page.

import { InputError, messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import type { ValueSelector } from '../../config/steps/definition.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { Cookies } from '../http/cookies.ts';
import { type JsonPath, valueAt } from '../json-path.ts';
import { textOfValue } from '../template.ts';
import type { Reply, Selector } from './step.ts';

export type SelectorFields = Exclude<ValueSelector, string>;

export function createSelector(
  at: LocatedValue,
  fields: SelectorFields,
  path: JsonPath | null,
  pattern: RegExp | null,
): Selector {
  return {
    at,
    label: Object.values(fields).join(' '),
    path,
    needsBody: fields.header === undefined && fields.cookie === undefined,
    async select(reply, cookies) {
      const found = path === null ? await textsIn(at, reply, cookies) : valuesAt(reply.body, path);
      if (pattern === null) return found;
      return found
        .flat()
        .flatMap((value) => [...textOfValue(value).matchAll(pattern)])
        .map(([whole, group]) => group ?? whole);
    },
  };
}

function valuesAt(body: Json, path: JsonPath): readonly Json[] {
  const found = valueAt(body, path);
  if (found === undefined) return [];
  return (path.isSingular ? [found] : (found as unknown[]).flat(path.lists - 1)) as Json[];
}

async function textsIn(
  at: LocatedValue,
  reply: Reply,
  cookies?: Cookies,
): Promise<readonly string[]> {
  const { header, cookie, css, attribute } = at.value as SelectorFields;
  if (header !== undefined) return [reply.http?.headers.get(header) ?? []].flat();
  if (cookie !== undefined) return [cookies?.value(cookie) ?? []].flat();
  if (css === undefined) return [reply.text];
  if (typeof reply.body === 'object' && reply.body !== null) {
    throw new InputError({
      message: 'css needs HTML, but the response is JSON',
      hint: 'use a JSON path',
    });
  }
  const { selectInHtml } = await import('../http/html.ts');
  try {
    return selectInHtml(reply.text, css, attribute);
  } catch (error) {
    throw at.problem(`css: ${messageOf(error)}`, 'correct the selector');
  }
}
