// Finds the values in a response that later requests may use, with a selector for each.

import { isObject, type Json } from '../../base/json.ts';
import type { ValueSelector } from '../../config/steps/definition.ts';
import { type Call, type Issued, parseJson } from './call.ts';
import { isDeletion, isUpdate, topicOf } from './purpose.ts';
import {
  decode,
  escapeRegex,
  ID_KEY,
  isRandom,
  isSecretKey,
  isTrivial,
  isValueSegment,
  kebab,
  nounOf,
  nounsOf,
  USER_KEY,
  VERSION_KEY,
} from './words.ts';

/** Covers a usual page of a list. Each item adds values to the index, which stays in memory. */
const ITEMS_MAX = 50;
/** Reaches an id in two nested GraphQL connections, and bounds the recursion for any body. */
const DEPTH_MAX = 8;
const WRAPPER = /^(|data|results?|items?|nodes?|edges|records?|rows|content|payload)$/;

export function issuedBy(call: Call): readonly Issued[] {
  const json = parseJson(call.exchange.responseBody);
  const body = json === undefined ? inHtml(call) : inJson(call, json);
  return [...body, ...inHeaders(call), ...inLocation(call)].filter(({ text }) => !isTrivial(text));
}

export function issued(call: Call, name: string, text: string, selector: ValueSelector): Issued {
  const key = kebab(name);
  return { kind: 'issued', call, key, text, selector, nouns: [nounOf(key)], isCreated: false };
}

/** Finds a token in a script, a link or plain text, by the label before it. */
export function findInText(call: Call, text: string): Issued | undefined {
  const body = call.exchange.responseBody;
  const at = body.indexOf(text);
  if (at < 0) return undefined;
  const label = /[a-z_-]{1,15}\W{1,6}$/i.exec(body.slice(Math.max(0, at - 21), at))?.[0];
  const regex = `${label === undefined ? '^' : escapeRegex(label)}([^\\s"'<>&;\\\\]+)`;
  return new RegExp(regex).exec(body)?.[1] === text
    ? issued(call, 'token', text, { regex })
    : undefined;
}

function creates(call: Call): boolean {
  return call.isWrite && (call.exchange.status === 201 || !(isUpdate(call) || isDeletion(call)));
}

function inJson(call: Call, json: Json): readonly Issued[] {
  const found: Issued[] = [];
  const topic = topicOf(call);
  const topics = nounsOf(topic);
  const isCreation = creates(call);
  const visit = (value: Json, path: string, keys: readonly string[]): void => {
    if (keys.length > DEPTH_MAX) return;
    if (Array.isArray(value)) {
      for (const [index, item] of value.slice(0, ITEMS_MAX).entries())
        visit(item, `${path}[${index}]`, keys);
    } else if (isObject(value)) {
      for (const [name, field] of Object.entries(value)) {
        const step = /^[a-z_]\w*$/i.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
        if (!isRandom(name)) visit(field, path + step, [...keys, kebab(name)]);
      }
    } else if (typeof value === 'string' || typeof value === 'number') {
      const key = WRAPPER.test(keys.at(-1) ?? '') && keys.length < 2 ? 'id' : (keys.at(-1) ?? '');
      const text = String(value);
      const isNamed = ID_KEY.test(key) || VERSION_KEY.test(key) || USER_KEY.test(key);
      const isSerial =
        isCreation && /^[a-z]+[-_][\w-]*\d[\w-]*$/i.test(text) && isValueSegment(text);
      if (!isNamed && !isSerial && !isSecretKey(key) && !isRandom(text)) return;
      if (call.operation !== '' && path === '$.id') return;
      const owner = keys.slice(0, -1).findLast((each) => !WRAPPER.test(each) && each !== topic);
      const noun = nounOf(key) || nounOf(owner ?? '');
      const nouns = noun === '' ? topics : [noun];
      const isCreated = isCreation && (noun === '' || topics.includes(noun));
      const isNumber = typeof value === 'number';
      found.push({ kind: 'issued', call, key, text, selector: path, nouns, isCreated, isNumber });
    }
  };
  visit(json, '$', []);
  return found;
}

function inHtml(call: Call): readonly Issued[] {
  const html = call.exchange.responseBody;
  const fields = [...html.matchAll(/<(input|meta)\b[^<>]*>/gi)].flatMap(([tag, element]) => {
    const name = /\sname=["']?([\w.:[\]-]+)/i.exec(tag)?.[1];
    const text = /\s(?:value|content)=["']?([^"'\s>]+)/i.exec(tag)?.[1];
    if (name === undefined || text === undefined) return [];
    const plain = text.replace(/&#(x[\da-f]+|\d+);/gi, (_, code) =>
      String.fromCharCode(Number(`0${code}`)),
    );
    const value = issued(call, name, plain, { css: `${element}[name="${name}"]` });
    const { key } = value;
    return isSecretKey(key) || ID_KEY.test(key) || VERSION_KEY.test(key) || isRandom(plain)
      ? value
      : [];
  });
  const links = [...html.matchAll(/\/([a-z_-]+)\/(\d+|[\da-f-]{24,36})(?=[/"'?])/g)];
  const ids = links.slice(0, ITEMS_MAX).map(([, noun, text = ''], index) => {
    const link = `/${noun}/(\\d+|[\\da-f-]{24,36})[/"'?]`;
    // A list that shows new items last has grown when the action is repeated.
    const isFirst = links.slice(0, index + 1).find((each) => each[1] === noun)?.[2] === text;
    return issued(call, `${noun}-id`, text, { regex: isFirst ? link : `^[\\s\\S]*${link}` });
  });
  return [...fields, ...ids];
}

function inHeaders(call: Call): readonly Issued[] {
  return Object.entries(call.exchange.responseHeaders).flatMap(([header, value]) => {
    if (typeof value !== 'string' || header === 'set-cookie') return [];
    const text = value.replace(/^Bearer /, '');
    if (header !== 'etag' && !isSecretKey(header) && !isRandom(text)) return [];
    return issued(call, header, text, { header, ...(text !== value && { regex: ' (.+)' }) });
  });
}

function inLocation(call: Call): readonly Issued[] {
  const { status, responseHeaders } = call.exchange;
  if (responseHeaders.location === undefined) return [];
  const [path = '', query] = responseHeaders.location.replace(/^\w+:\/\/[^/]*|#.*/g, '').split('?');
  const names = call.slots.flatMap(({ origin, text }) =>
    origin?.kind === 'name' ? kebab(text) : [],
  );
  const segments = path.split('/').flatMap((segment, index, all) => {
    const isNew = (status === 201 && index === all.length - 1) || names.includes(segment);
    if (!isNew && !isValueSegment(segment)) return [];
    const regex = `^(?:\\w+://[^/]*)?${'[^/]*/'.repeat(index)}([^/?#]+)`;
    const value = issued(call, 'id', decode(segment), { header: 'location', regex });
    return { ...value, nouns: [nounOf(kebab(all[index - 1] ?? ''))], isCreated: creates(call) };
  });
  const parameters = [...new URLSearchParams(query)].map(([name, text]) =>
    issued(call, name, text, { header: 'location', regex: `[?&]${escapeRegex(name)}=([^&#]+)` }),
  );
  return [...segments, ...parameters.filter(({ key, text }) => ID_KEY.test(key) || isRandom(text))];
}
