// Splits the body of a request into slots, and a template that joins them again.

import { isUtf8 } from 'node:buffer';
import { isObject, type Json } from '../../base/json.ts';
import { isDocument } from '../../clients/http/operations.ts';
import type { FilePart, RequestStep } from '../../config/steps/definition.ts';
import type { Exchange } from '../exchange.ts';
import { append, parseJson, type Slot, type Template } from './call.ts';
import { kebab } from './words.ts';

export interface Body {
  readonly template?: Template<RequestStep>;
  readonly json?: Json;
  readonly obstacle?: string;
}

const GRAPHQL_TOKEN = /("""[\s\S]*?"""|"(?:[^"\\]|\\.)*"|#.*|\w+\s*:|[\w.-]+)/;

/** Adds the body's values to `slots`. */
export function parseBody({ body, headers }: Exchange, slots: Slot[]): Body {
  if (body === null) return { obstacle: 'its body is too large to record' };
  if (body.length === 0) return {};
  if (!isUtf8(body) || body.includes(0)) return { obstacle: 'its body is binary or compressed' };
  const text = body.toString();
  const type = headers['content-type'] ?? '';
  if (type.startsWith('multipart/form-data')) return parseMultipart(text, type, slots);
  const json = parseJson(text);
  if (typeof json !== 'object' && type.includes('x-www-form-urlencoded'))
    return parseForm(text, slots);
  const value = typeof json === 'object' ? json : text;
  const content = parseValue(value, '', '', slots);
  // A step would encode an object as a form, but `curl -d` sends JSON with this type.
  const isMislabelled = type.includes('x-www-form-urlencoded');
  return {
    json: value,
    template: (writer) => ({
      body: content(writer),
      ...(isMislabelled && { headers: { 'content-type': 'application/json' } }),
    }),
    ...(slots.some((slot) => slot.isNumber && Number(slot.text) > Number.MAX_SAFE_INTEGER) && {
      obstacle: 'its body has a number above 2^53',
    }),
  };
}

function parseValue(
  value: Json,
  key: string,
  parent: string,
  slots: Slot[],
  document = '',
): Template<Json> {
  if (Array.isArray(value)) {
    const items = value.map((item) => parseValue(item, key, parent, slots));
    return (writer) => items.map((item) => item(writer));
  }
  if (isObject(value)) {
    const fields = Object.entries(value).map(([name, field]): [string, Template<Json>] => {
      if ('jsonrpc' in value && /^(jsonrpc|id|method)$/.test(name)) return [name, () => field];
      if (key === '' && name === 'operationName') return [name, () => field];
      if (key === '' && name === 'query' && isDocument(field))
        return [name, parseDocument(field, slots)];
      if (key === '' && name === 'variables' && isDocument(value['query']))
        return [name, parseValue(field, name, key, slots, value['query'])];
      // In `productId: $id`, the argument says more than the variable.
      const argument = [...document.matchAll(/\b(\w+)\s*:\s*\$(\w+)/g)].find(
        (use) => use[2] === name,
      );
      const isVague = /^(ids?|.)$/.test(name);
      return [name, parseValue(field, kebab((isVague && argument?.[1]) || name), key, slots)];
    });
    return (writer) =>
      Object.fromEntries(fields.map(([name, field]) => [writer.literal(name), field(writer)]));
  }
  if (typeof value === 'boolean') return (writer) => writer.flag(value);
  if (typeof value !== 'string' && typeof value !== 'number') return () => value;
  const isNumber = typeof value === 'number';
  const slot: Slot = { place: 'body', key, parent, text: String(value), isNumber };
  slots.push(slot);
  return (writer) => writer.value(slot);
}

function parseDocument(document: string, slots: Slot[]): Template<string> {
  let key = '';
  const parts = document.split(GRAPHQL_TOKEN).map((token): Template<string> => {
    if (token.startsWith('#')) return () => '';
    if (/^(true|false)$/.test(token)) return (writer) => String(writer.flag(token === 'true'));
    if (/^\w+\s*:$/.test(token)) key = kebab(token);
    const value = token.startsWith('"""') ? token.slice(3, -3) : parseJson(token);
    // The space keeps the selection `{id}` from looking like a placeholder.
    if (typeof value !== 'string' && !Number.isSafeInteger(value))
      return () => token.replace(/\{$/, '{ ');
    const content = parseValue(value as Json, key, '', slots);
    return (writer) =>
      typeof value === 'string' ? JSON.stringify(content(writer)) : String(content(writer));
  });
  return (writer) => parts.map((part) => part(writer)).join('');
}

function parseForm(text: string, slots: Slot[]): Body {
  const lists = new Map<string, string[]>();
  for (const [name, value] of new URLSearchParams(text)) append(lists, name, value);
  const fields = [...lists].map(([name, all]) => [name, all.length === 1 ? all[0] : all]);
  const form = parseValue(Object.fromEntries(fields), '', '', slots);
  return { template: (writer) => ({ form: form(writer) }) as RequestStep };
}

function parseMultipart(text: string, type: string, slots: Slot[]): Body {
  const boundary = /boundary="?([^";]+)/.exec(type)?.[1];
  const parts = new Map<string, string | FilePart>();
  for (const part of `\r\n${text}`.split(`\r\n--${boundary}`).slice(1, -1)) {
    const [, head = '', content = ''] = /^(.*?)\r\n\r\n(.*)$/s.exec(part) ?? [];
    const name = /\bname="?([^";\r]*)/.exec(head)?.[1] ?? '';
    const filename = /\bfilename="?([^";\r]*)/.exec(head)?.[1];
    const partType = /^content-type: *(.*)/im.exec(head)?.[1];
    if (parts.has(name)) return { obstacle: 'its multipart body repeats a field' };
    const isField = !filename && (partType ?? 'text/plain').startsWith('text/plain');
    const file = { content, ...(filename && { filename }), ...(partType && { type: partType }) };
    parts.set(name, isField ? content : file);
  }
  const multipart = parseValue(Object.fromEntries(parts) as Json, '', '', slots);
  return { template: (writer) => ({ multipart: multipart(writer) }) as RequestStep };
}
