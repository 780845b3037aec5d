// Decides whether an HTTP response is a success, a refusal or indeterminate. Steps, functions that
// return a response, and HTTP mappings all use this one function.

import { type Json, objectIn } from '../../base/json.ts';
import type { RequestStep, ResponseMatch } from '../../config/steps/definition.ts';
import { redacted } from '../own-links.ts';
import type { StepInput, StepResult, StepRole } from '../steps/step.ts';
import { isGraphqlRequest } from './graphql.ts';
import { detailsOf, fillMatch, matches } from './match.ts';
import { outlineOf, protocolError, readExactly, responseText } from './responses.ts';
import { type HttpResponse, TOO_LARGE } from './send.ts';
import { tokensIn, tokensInHeaders } from './tokens.ts';

/** How specific a match is. The more specific of a success and a refusal decides. */
const Rank = { none: 0, default: 1, status: 2, details: 3 } as const;

export type Classify = (
  http: HttpResponse,
  input: Pick<StepInput, 'scope' | 'links'>,
) => StepResult;

export interface Conditions {
  /** Default: any 2xx status. */
  readonly ok: readonly ResponseMatch[];
  readonly fail: readonly ResponseMatch[];
  /** Statuses that mean "not found", for a request that succeeds with an empty result then. */
  readonly absent?: readonly number[];
  /** Statuses that guarantee no effect, but are errors and not regular refusals. */
  readonly definite?: readonly number[];
  readonly role: StepRole;
  /** Null if a user's function sends it. */
  readonly request: RequestStep | null;
  /** Whether the caller takes a result from the body. */
  readonly hasResult: boolean;
  readonly parse?: (text: string) => Json;
}

export function classifier(conditions: Conditions): Classify {
  const { ok, fail, absent = [], definite = [], role, request, parse = readExactly } = conditions;
  const mayBeGraphql = request === null || isGraphqlRequest(request);
  // Otherwise the status is the result, even if the body is cut off.
  const needsBody =
    conditions.hasResult ||
    mayBeGraphql ||
    /jsonrpc/.test(JSON.stringify(request?.body ?? '')) ||
    [...ok, ...fail].flatMap(detailsOf).some((key) => key !== 'location');

  return (http, { scope, links }) => {
    const { status, cut, redirect } = http;
    for (const token of tokensInHeaders(http.headers)) links.conceal?.(token);
    if (cut === 'too-large') {
      const text = `status ${status}: the response ${TOO_LARGE}`;
      return { kind: 'indeterminate', code: 'too-large', text, hint: 'request less data' };
    }
    if (cut !== null && (needsBody || redirect?.hasOtherPath)) {
      return { kind: 'indeterminate', code: 'no-reply', text: 'the response was cut off' };
    }
    const body = cut === null ? parse(http.text) : null;
    // Such a response may hold a token that has not been captured.
    const isSecret = http.ok && (role === 'session' || role === 'setup');
    if (role !== 'check') for (const token of tokensIn(body, isSecret)) links.conceal?.(token);
    const shown = isSecret ? `${outlineOf(body)}, which does not match ok` : http.text;
    const result = (
      kind: StepResult['kind'],
      code = `http-${status}`,
      text = shown,
    ): StepResult => ({
      kind,
      code,
      text: kind === 'ok' ? `status ${status}` : responseText(http, redacted(links, text)),
      reply: { text: http.text, body, http },
    });
    const redirected = (): StepResult => result('indeterminate', 'redirected');
    const refused = (code?: string): StepResult =>
      redirect?.mayHaveHappened ? redirected() : result('refused', code);
    const rank = (list: readonly ResponseMatch[], statusLimit?: number): number =>
      list.reduce<number>((best, match) => {
        if (!matches(fillMatch(match, scope), http, body, statusLimit)) return best;
        return Math.max(best, detailsOf(match).length > 0 ? Rank.details : Rank.status);
      }, Rank.none);

    if (mayBeOtherPage(http, body)) return redirected();
    // A login form answers with a redirect.
    const isDefault = http.ok || (role === 'session' && (status === 302 || status === 303));
    const success = ok.length === 0 && isDefault ? Rank.default : rank(ok, 300);
    const refusal = rank(fail);
    if (refusal > success) return refused('refused');
    if (refusal === Rank.none && rank(absent) > Rank.none) return result('ok', 'absent');
    if (rank(definite) > Rank.none) return refused();
    if (refusal === success) return result('indeterminate');
    // Part of a GraphQL request may have taken effect despite an error. A check looks for errors
    // together with its rows.
    if (success === Rank.details || role === 'check') return result('ok');
    const error = protocolError(body, mayBeGraphql || (!conditions.hasResult && !hasData(body)));
    if (error === null) return result('ok');
    return result('indeterminate', undefined, `the response reports an error: ${error}`);
  };
}

/** In any API, `errors` without a result are more than warnings. */
function hasData(body: Json): boolean {
  const { data = null } = objectIn(body);
  const fields = Object.values(objectIn(data));
  return data !== null && (fields.length === 0 || fields.some((value) => value !== null));
}

/** Whether a followed redirect may have ended at a login or error page. */
function mayBeOtherPage({ redirect, ok, headers, text }: HttpResponse, body: Json): boolean {
  if (redirect === undefined) return false;
  const isHtml = /html/.test(headers.get('content-type') ?? '') && /^\s*</.test(text);
  if (redirect.hasOtherPath && ok && (isHtml || /<(html|form)\b/i.test(text))) return true;
  return redirect.isElsewhere && (!ok || body === text);
}
