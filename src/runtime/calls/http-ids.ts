// Finds the fields of an HTTP/1 message by which a receiver could recognise a repeated write.

import { shortHash } from '../../base/short-hash.ts';
import type { MessageIds } from '../abilities/points.ts';

/** A header, a JSON field, a form field or a query parameter, with its value. */
const FIELD = /\n([\w-]+): *([^\r\n]+)|"([\w-]+)"\s*:\s*("[^"]+"|-?\d+)|[\n?&]([\w-]+)=([^&\s]+)/g;
const KEY = /idempoten|dedup|^(webhook-id|svix-id|paypal-request-id|client(request)?token)$/i;
const ID = /(id|key|ref|reference|token|nonce|number|location)$/i;
const PURPOSE =
  /^((event_?)?type|kind|action|op(eration)?|method|event|status|template|subject|direction)$/i;
/** No receiver merges by these. */
const TRACING = /trace|span/i;
/** In a reply, these differ each time, even if the receiver has merged the requests. */
const PER_REPLY = /req(uest)?[_-]?id|correlation|^x-/i;
/** Bounds the metadata of a call with a large document. */
const FIELDS_MAX = 30;

/** `text` is the start of a request or a reply. */
export function idsInMessage(text: string): MessageIds {
  const isReply = text.startsWith('HTTP/');
  const values = new Map<string, string>(isReply ? [] : [['url', text.split(' ', 2)[1] ?? '']]);
  let [key, purpose] = ['', ''];
  for (const match of text.matchAll(FIELD)) {
    const [name = '', value = ''] = match.slice(1).filter(Boolean);
    if (TRACING.test(name) || (isReply && PER_REPLY.test(name))) continue;
    if (PURPOSE.test(name)) purpose += `${value}\n`;
    else if (/^"?-[\d.]+"?$/.test(value) && !ID.test(name)) purpose += `-${name}\n`;
    else if (KEY.test(name)) key += `${value}\n`;
    else if (ID.test(name) && values.size < FIELDS_MAX)
      values.set(name, `${values.get(name) ?? ''}\n${value}`);
  }
  const fields = Object.fromEntries([...values].map(([name, value]) => [name, shortHash(value)]));
  return {
    fields,
    ...(key !== '' && { key: shortHash(key) }),
    ...(purpose !== '' && { purpose: shortHash(purpose) }),
  };
}
