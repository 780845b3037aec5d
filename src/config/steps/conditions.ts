// Reads `ok`, `fail` and `renewOn`.

import { hintFor } from '../../base/suggest.ts';
import type { Classify } from '../../clients/http/classify.ts';
import { classifier } from '../../clients/http/classify.ts';
import { MATCH_FIELDS } from '../../clients/http/match.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { StepContext } from './context.ts';
import type { ResponseMatch, StepDefinition } from './definition.ts';
import { readTemplate } from './placeholders.ts';
import { readPath } from './read-selector.ts';

/** Throws an `InputError` with the position. */
export function readMatches(at: LocatedValue | null): readonly ResponseMatch[] {
  if (at === null) return [];
  return (at.isList ? at.items() : [at]).map((match) => {
    for (const [key, field] of match.isMap ? match.fields() : [['status', match] as const]) {
      const got = JSON.stringify(field.value);
      if (key.startsWith('$')) readPath(field, key);
      else if (!MATCH_FIELDS.includes(key)) {
        throw field.problem(
          `${at.key}: unknown field ${key}`,
          hintFor(key, [`$.${key}`, ...MATCH_FIELDS]),
        );
      } else if (key !== 'status') field.text();
      else if (![field.value].flat().every((each) => typeof each === 'number' && each >= 200)) {
        const hint = 'for a field of the body, write its path, such as $.status';
        throw field.problem(`${at.key}: expected a status from 200 to 599, got ${got}`, hint);
      }
    }
    return match.value as ResponseMatch;
  });
}

export function readConditions(
  at: LocatedValue,
  context: StepContext,
  request: StepDefinition | null,
): Classify {
  const [ok, fail] = [readMatches(at.field('ok')), readMatches(at.field('fail'))];
  readTemplate(at, [ok, fail], context);
  const both = fail.find((status) => ok.includes(status));
  if (both !== undefined) throw at.problem(`status ${both} is in both ok and fail`);
  if (ok.length === 0 && fail.some((each) => typeof each === 'number' && each < 300)) {
    throw at.problem('fail lists a 2xx status, so ok must list the others', 'add ok: 201');
  }
  const { role } = context;
  return classifier({ ok, fail, role, request, hasResult: role === 'check' });
}
