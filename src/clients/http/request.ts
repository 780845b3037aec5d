// Builds an HTTP request from its template. Each value is encoded for its position, so it stays text.

import { isObject, type Json, type JsonObject, objectIn } from '../../base/json.ts';
import { isCredential } from '../../base/secrets/credential-name.ts';
import { looksGenerated } from '../../base/secrets/looks-generated.ts';
import type { RequestStep } from '../../config/steps/definition.ts';
import { targetOf } from '../mapping/http-mapping.ts';
import { fill, fillText, isOnePlaceholder, type Scope, VARIABLES } from '../template.ts';
import { encodeForm, encodeMultipart } from './forms.ts';
import { escapeJson, fillGraphql, graphqlTemplates, looksLikeGraphql } from './graphql.ts';
import { readAnswer } from './responses.ts';
import type { FilledRequest } from './send.ts';

const FORM = 'application/x-www-form-urlencoded';
const HIDDEN = '***';

/** The `url` of the result is a path. Throws if a value cannot be sent as text. */
export function fillRequest(request: RequestStep, scope: Scope, folder: string): FilledRequest {
  const { method, path } = targetOf(request);
  const headers = fillHeaders(request, scope);
  const [type, body] = bodyOf(request, scope, headers['content-type'], folder);
  return {
    url: fillPath(path, scope),
    method,
    headers: type === undefined ? headers : { ...headers, 'content-type': type },
    body,
  };
}

/**
 * The method and path for a report. It hides variables, because a short or numeric secret is not
 * redacted later, and other text that looks like a credential.
 */
export function requestLine(request: RequestStep, scope: Scope): string {
  const { method, path } = targetOf(request);
  const variables = Object.entries(objectIn(scope[VARIABLES])).map(([name, value]) => [
    name,
    value === '' ? '' : HIDDEN,
  ]);
  const shown = fillPath(path, { ...scope, [VARIABLES]: Object.fromEntries(variables) })
    .replace(/(?<=[?&])([^=&]*)=([^&]*)/g, (pair, name, value) =>
      isCredential(name) || looksGenerated(value) ? `${name}=${HIDDEN}` : pair,
    )
    .replace(/[^/?&=]+/g, (part) => (looksGenerated(part) ? HIDDEN : part));
  return `${method} ${shown}`;
}

/** The parts of a request in which placeholders are replaced. */
export function requestTemplates(request: RequestStep): Json {
  const { headers, basicAuth, form, multipart } = request;
  const graphql = graphqlOf(request);
  const body = graphql ? [graphqlTemplates(graphql.query), graphql.rest] : request.body;
  return [targetOf(request).path, headers, basicAuth, form, multipart, body] as Json;
}

export function fillHeaders(
  { headers = {}, basicAuth }: Pick<RequestStep, 'headers' | 'basicAuth'>,
  scope: Scope,
): Record<string, string> {
  const filled = Object.entries(headers).map(([name, template]) => {
    const text = fillText(template, scope).trim();
    if (/[\0\r\n]/.test(text)) throw new Error(`the header ${name} would contain a line break`);
    const isLatin1 = !/[\u0100-\uffff]/.test(text);
    return [name.toLowerCase(), isLatin1 ? text : Buffer.from(text).toString('latin1')];
  });
  if (basicAuth !== undefined) {
    const pair = Buffer.from(fillText(`${basicAuth.user}:${basicAuth.password}`, scope));
    filled.push(['authorization', `Basic ${pair.toString('base64')}`]);
  }
  return Object.fromEntries(filled);
}

/** The path and query of a link. Its host is ignored, so a response cannot redirect Ordeal. */
export function pathOfLink(link: string, base = 'http://host/'): string {
  const { pathname, search } = new URL(link, base);
  return `/${pathname.replace(/^\//, '')}${search}`;
}

/** A path may start with a captured link: `{location}/comments`. */
function fillPath(template: string, scope: Scope): string {
  const [link = ''] = /^\{[^}]*\}/.exec(template) ?? [];
  const rest = template.slice(link.length);
  const path = fillText(rest, scope, encodeURIComponent);
  const hasDotSegment = (text: string): boolean => /^[^?]*\/\.\.?([/?]|$)/.test(text);
  if (hasDotSegment(path) && !hasDotSegment(rest)) {
    throw new Error('the values "." and ".." cannot be part of a path');
  }
  return (link === '' ? '' : pathOfLink(fillText(link, scope))) + path;
}

function graphqlOf({
  graphql,
  variables,
  body,
}: RequestStep): { readonly query: string; readonly rest: JsonObject } | null {
  if (graphql !== undefined) return { query: graphql, rest: variables ? { variables } : {} };
  const { query, ...rest } = objectIn(body);
  return typeof query === 'string' && looksLikeGraphql(query) ? { query, rest } : null;
}

function bodyOf(
  request: RequestStep,
  scope: Scope,
  type: string | undefined,
  folder: string,
): readonly [type?: string | undefined, body?: string | Buffer] {
  const { body, form, multipart } = request;
  const fields = isObject(body) ? body : undefined;
  const parts = multipart ?? (type?.startsWith('multipart/form-data') ? fields : undefined);
  if (parts !== undefined) return encodeMultipart(parts as JsonObject, scope, folder);
  const pairs = form ?? (type?.startsWith(FORM) ? fields : undefined);
  if (pairs !== undefined) return [type ?? FORM, encodeForm(objectIn(fill(pairs, scope)))];
  const graphql = graphqlOf(request);
  const value = graphql
    ? { query: fillGraphql(graphql.query, scope), ...objectIn(fill(graphql.rest, scope)) }
    : fillBody(body, scope, type ?? '');
  if (value === undefined) return [];
  if (typeof value === 'string') return [type ?? 'text/plain;charset=UTF-8', value];
  return [type ?? 'application/json', JSON.stringify(value)];
}

function fillBody(body: Json | undefined, scope: Scope, type: string): Json | undefined {
  if (body === undefined) return undefined;
  if (typeof body !== 'string' || isOnePlaceholder(body)) return fill(body, scope);
  if (type.startsWith(FORM)) return fillText(body, scope, encodeURIComponent);
  if (!type.includes('json')) return fillText(body, scope);
  return body.replace(/"(?:[^"\\]|\\.)*"|[^"]+/g, (part) =>
    fillText(part, scope, part.startsWith('"') ? escapeJson : asJsonValue),
  );
}

function asJsonValue(text: string): string {
  return readAnswer(text) === text ? JSON.stringify(text) : text;
}
