// Finds the fields of an HTTP/1 message by which a receiver could recognise a repeated write.

import { shortHash } from '../../base/short-hash.ts';
import type { MessageIds } from '../abilities/points.ts';

/** A header, a JSON field, a form field or a query parameter, with its value. */
const FIELD = /\n([\w-]+): *([^\r\n]+)|"([\w-]+)"\s*:\s*("[^"]+"|\d+)|[\n?&]([\w-]+)=([^&\s]+)/g;
const KEY = /idempoten|dedup|^(webhook-id|svix-id|paypal-request-id|client(request)?token)$/i;
const ID = /(id|key|ref|reference|token|nonce|number|location)$/i;
/** In a reply, these differ each time, even if the receiver has merged the requests. */
const TRACING = /req(uest)?[_-]?id|trace|span|correlation|^x-/i;
/** Bounds the metadata of a call with a large document. */
const FIELDS_MAX = 30;

/** `text` is the start of a request or a reply. */
export function idsInMessage(text: string): MessageIds {
  const isReply = text.startsWith('HTTP/');
  const values = new Map<string, string>(isReply ? [] : [['url', text.split(' ', 2)[1] ?? '']]);
  let key = '';
  for (const match of text.matchAll(FIELD)) {
    const [name = '', value = ''] = match.slice(1).filter(Boolean);
    if (KEY.test(name)) key += `${value}\n`;
    else if (ID.test(name) && !(isReply && TRACING.test(name)) && values.size < FIELDS_MAX)
      values.set(name, `${values.get(name) ?? ''}\n${value}`);
  }
  const fields = Object.fromEntries([...values].map(([name, value]) => [name, shortHash(value)]));
  return { fields, ...(key !== '' && { key: shortHash(key) }) };
}
