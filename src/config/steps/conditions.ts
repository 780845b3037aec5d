// Reads `ok`, `fail` and `renewOn`, and classifies an HTTP response by them.

import { type Json, objectIn } from '../../base/json.ts';
import { namesCredential } from '../../base/secrets/credential-name.ts';
import { hintFor } from '../../base/suggest.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { detailsOf, fillMatch, MATCH_FIELDS, matches } from '../http/match.ts';
import { outlineOf, protocolError, readExactly, responseText } from '../http/responses.ts';
import { type HttpResponse, TOO_LARGE } from '../http/send.ts';
import { redacted } from '../own-links.ts';
import type { ResponseMatch, StepDefinition } from './definition.ts';
import { readTemplate } from './placeholders.ts';
import { readPath } from './selector.ts';
import type { StepContext, StepInput, StepResult } from './step.ts';

/** Longer than the `Bearer` of a `token_type`. */
const TOKEN_LENGTH_MIN = 12;

export type Classify = (http: HttpResponse, input: StepInput) => StepResult;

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

export function readConditions(at: LocatedValue, context: StepContext): Classify {
  const [ok, fail] = [readMatches(at.field('ok')), readMatches(at.field('fail'))];
  readTemplate(at, [ok, fail], context);
  const both = fail.find((status) => ok.includes(status));
  if (both !== undefined) throw at.problem(`status ${both} is in both ok and fail`);
  if (ok.length === 0 && fail.some((each) => typeof each === 'number' && each < 300)) {
    throw at.problem('fail lists a 2xx status, so ok must list the others', 'add ok: 201');
  }
  const { graphql, body: sent } = at.value as StepDefinition;
  const { role } = context;
  // Otherwise the status is the result, even if the body is cut off.
  const needsBody =
    role === 'check' ||
    graphql !== undefined ||
    ['query', 'jsonrpc'].some((name) => name in objectIn(sent)) ||
    [...ok, ...fail].flatMap(detailsOf).some((key) => key !== 'location');

  return (http, { scope, links }) => {
    const { status, cut } = http;
    const body = cut === null ? readExactly(http.text) : null;
    const result = (kind: StepResult['kind'], shown: string): StepResult => ({
      kind,
      code: kind === 'refused' ? kind : `http-${status}`,
      text: kind === 'ok' ? `status ${status}` : responseText(http, redacted(links, shown)),
      reply: { text: http.text, body, http },
    });
    if (cut === 'too-large') {
      const text = `status ${status}: the response ${TOO_LARGE}`;
      return { kind: 'indeterminate', code: 'too-large', text, hint: 'request less data' };
    }
    if (cut !== null && needsBody) {
      return { kind: 'indeterminate', code: 'no-reply', text: 'the response was cut off' };
    }
    /** 2 for a match of the body or location, 1 for one of the status alone, and 0 for none. */
    const rank = (list: readonly ResponseMatch[], statusLimit?: number): number =>
      list
        .filter((match) => matches(fillMatch(match, scope), http, body, statusLimit))
        .reduce<number>((best, match) => Math.max(best, detailsOf(match).length > 0 ? 2 : 1), 0);
    // A login form answers with a redirect.
    const isUsual = http.ok || (role === 'session' && (status === 302 || status === 303));
    const [success, refusal] = [ok.length === 0 ? Number(isUsual) : rank(ok, 300), rank(fail)];
    // Such a response may hold a token that has not been captured.
    const isSecret = http.ok && (role === 'session' || role === 'setup');
    if (isSecret) for (const token of tokensIn(body)) links.conceal?.(token);
    const shown = isSecret ? `${outlineOf(body)}, which does not match ok` : http.text;
    if (refusal > success) return result('refused', shown);
    if (refusal === success) return result('indeterminate', shown);
    // Part of a GraphQL request may have taken effect despite an error.
    const error = success === 2 || role === 'check' ? null : protocolError(body);
    if (error === null) return result('ok', '');
    return result('indeterminate', `the response reports an error: ${error}`);
  };
}

/** The long strings in fields that are named like credentials, such as `refresh_token`. */
function tokensIn(body: Json): readonly string[] {
  return Object.entries(objectIn(body)).flatMap(([name, value]) =>
    typeof value === 'string' && value.length >= TOKEN_LENGTH_MIN && namesCredential(name)
      ? value
      : tokensIn(value),
  );
}
