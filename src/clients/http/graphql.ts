// Placeholders in a GraphQL document. They are replaced only in arguments: elsewhere, `{id}` selects
// a field.

import type { RequestStep } from '../../config/steps/definition.ts';
import { targetOf } from '../mapping/http-mapping.ts';
import { fill, fillText, REFERENCES, type Scope } from '../template.ts';

const STRING = /"""[\s\S]*?"""|"(?:[^"\\]|\\.)*"/.source;
const COMMENT_OR_ARGUMENTS = new RegExp(`#.*|\\((?:${STRING}|[^")])*\\)`, 'g');
const STRING_OR_REFERENCE = new RegExp(`${STRING}|${REFERENCES.source}`, 'gi');
/** A number or the value of an enum, which has no quotes. */
const BARE_VALUE = /^([a-z_]\w*|-?\d+(\.\d+)?)$/i;

export function looksLikeGraphql(text: string): boolean {
  return /^(\s|#.*\n)*((query|mutation|fragment)\b[^{]*)?\{[\w\s,:.]+[({]/.test(text);
}

/** Also recognises a document in a text body or a URL, and a persisted query. */
export function isGraphqlRequest(request: RequestStep): boolean {
  const { graphql, headers, body, form, multipart } = request;
  const { path } = targetOf(request);
  if (graphql !== undefined || /graphql|\bgql\b/i.test(JSON.stringify([path, headers])))
    return true;
  const text = JSON.stringify([path, body, form, multipart])
    .replace(/\\+[nrt]/g, '\n')
    .replaceAll('\\', '');
  return /"(operationName|persistedQuery)"|query"?\s*[:=]\s*"?(\s|#.*\n)*((query|mutation|fragment)\b|\{(?![\w.|-]+\})\s*\w)/.test(
    text,
  );
}

export function graphqlTemplates(document: string): readonly string[] {
  return (document.match(COMMENT_OR_ARGUMENTS) ?? []).filter((part) => part.startsWith('('));
}

export function fillGraphql(document: string, scope: Scope): string {
  const fillValue = (part: string): string => {
    if (part.startsWith('"')) return fillText(part, scope, escapeJson);
    const value = fill(part, scope) ?? null;
    return typeof value === 'string' && BARE_VALUE.test(value) ? value : JSON.stringify(value);
  };
  return document.replace(COMMENT_OR_ARGUMENTS, (part) =>
    part.startsWith('(') ? part.replace(STRING_OR_REFERENCE, fillValue) : part,
  );
}

/** For the inside of a JSON or GraphQL string. */
export function escapeJson(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
