// Decides whether an HTTP response is a success, a refusal or indeterminate.

import type { Json } from '../../base/json.ts';
import { objectIn } from '../../base/json.ts';
import { namesCredential } from '../../base/secrets/credential-name.ts';
import type { RequestStep, ResponseMatch } from '../../config/steps/definition.ts';
import { redacted } from '../own-links.ts';
import type { StepInput, StepResult, StepRole } from '../steps/step.ts';
import { detailsOf, fillMatch, matches } from './match.ts';
import { outlineOf, protocolError, readExactly, responseText } from './responses.ts';
import type { HttpResponse } from './send.ts';
import { TOO_LARGE } from './send.ts';

/** Longer than the `Bearer` of a `token_type`. */
const TOKEN_LENGTH_MIN = 12;

export type Classify = (http: HttpResponse, input: StepInput) => StepResult;

export interface Conditions {
  readonly ok: readonly ResponseMatch[];
  readonly fail: readonly ResponseMatch[];
  readonly role: StepRole;
  readonly request: RequestStep;
}

export function classifier({ ok, fail, role, request }: Conditions): Classify {
  const { graphql, body: sent } = request;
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
