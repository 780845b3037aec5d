// Turns an exchange into a call whose values are not traced yet.

import type { Exchange } from '../exchange.ts';
import type { Call, Slot, Template } from './call.ts';
import { handlerOf, looksLikeParameter, overrideOf } from './handlers.ts';
import { operationOf } from './operations.ts';
import { type Body, parseBody } from './parse-body.ts';
import { parseHeaders } from './parse-headers.ts';
import { hasSucceeded } from './success.ts';
import { decode, isRandom, kebab } from './words.ts';

const SAFE = /^(GET|HEAD|OPTIONS|TRACE|PROPFIND|REPORT|QUERY)$/;
const SUPPORTED = /^(GET|POST|PUT|PATCH|DELETE)$/;

export function parseCall(exchange: Exchange, index: number): Call {
  const { method } = exchange;
  const [, path = '', query = ''] =
    /^(?:\w+:\/\/[^/]*)?([^?]*)\??(.*)/s.exec(exchange.target) ?? [];
  const slots: Slot[] = [];
  const headers = parseHeaders(exchange.headers, slots);
  const target = parseTarget(method, path, query, slots);
  const body: Body = method === 'GET' ? {} : parseBody(exchange, slots);
  const operation = operationOf(body.json, exchange);
  return {
    index,
    exchange,
    verb: overrideOf(`${query}&${exchange.body}`, slots) ?? method,
    path,
    operation: operation?.name ?? '',
    handler: operation === undefined ? handlerOf(slots) : '',
    isWrite: operation?.isWrite ?? !SAFE.test(method),
    succeeded: hasSucceeded(exchange, operation !== undefined),
    slots,
    obstacle: SUPPORTED.test(method) ? body.obstacle : `steps do not support the method ${method}`,
    template(writer) {
      const { headers: recorded, ...auth } = headers(writer);
      const { headers: replaced, ...content } = body.template?.(writer) ?? {};
      const all = { ...recorded, ...replaced };
      return {
        [method.toLowerCase()]: target(writer),
        ...(Object.keys(all).length > 0 && { headers: all }),
        ...auth,
        ...content,
      };
    },
  };
}

function parseTarget(method: string, path: string, query: string, slots: Slot[]): Template<string> {
  let key = '';
  const segments = path.split('/').map((segment, index, all): Template<string> => {
    if (segment === '') return () => '';
    const [, stem = '', suffix = ''] = /^(.+?)(\.(?:json|xml|html))?$/s.exec(segment) ?? [];
    const isParameter = looksLikeParameter(segment, all[index - 1] ?? '', method);
    const slot: Slot = { place: 'path', key, text: decode(stem), isParameter };
    slots.push(slot);
    key = isParameter ? '' : kebab(stem);
    return (writer) => (slot.isParameter ? writer.value(slot, encodeSegment) + suffix : segment);
  });
  const pairs = [...new URLSearchParams(query)].map(([name, text]): Template<string> => {
    const isBare = text === '' && isRandom(name);
    const slot: Slot = {
      place: 'query',
      key: isBare ? '' : kebab(name),
      text: isBare ? name : text,
    };
    const prefix = isBare ? '' : `${encodeURIComponent(name)}=`;
    slots.push(slot);
    return (writer) => prefix + writer.value(slot, encodeURIComponent);
  });
  return (writer) =>
    (segments.map((segment) => segment(writer)).join('/') || '/') +
    pairs.map((pair, index) => (index === 0 ? '?' : '&') + pair(writer)).join('');
}

function encodeSegment(text: string): string {
  return encodeURIComponent(text).replace(/%(3A|40|2C|3D|24)/g, decodeURIComponent);
}
