// Splits the headers of a request into slots, without those that belong to its connection.

import type { IncomingHttpHeaders } from 'node:http';
import type { RequestStep, ValueSelector } from '../../config/steps/definition.ts';
import type { Slot, Template } from './call.ts';
import { kebab } from './words.ts';

const DROPPED =
  /^(connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect|http2-settings|(proxy|sec)-.*|content-(length|md5|digest)|accept-encoding|user-agent|cache-control|pragma|date|if-(none-match|(un)?modified-since)|trace(parent|state)|baggage|postman-token|host|origin|referer|cookie)$/;
const DEFAULT_TYPE = /^(multipart\/form-data|application\/x-www-form-urlencoded)/;
const PROXY_HOST = /^(localhost|[\d.]+|\[.*\]|host\.docker\.internal)(:\d+)?$/;

/** Adds the headers' values to `slots`. */
export function parseHeaders(headers: IncomingHttpHeaders, slots: Slot[]): Template<RequestStep> {
  const add = (place: Slot['place'], name: string, text: string): Slot => {
    const slot = { place, key: kebab(name), text };
    slots.push(slot);
    return slot;
  };
  const hopByHop = (headers.connection ?? '').toLowerCase().split(/\s*,\s*/);
  const fields: { name: string; scheme: string; slot: Slot }[] = [];
  let basic: readonly [Slot, Slot] | undefined;
  for (const [name, value = ''] of Object.entries(headers)) {
    const text = String(value);
    if (DROPPED.test(name) || hopByHop.includes(name) || /^\*(\/\*)?$/.test(text)) continue;
    if (name === 'content-type' && DEFAULT_TYPE.test(text)) continue;
    const scheme = /^(basic|bearer|token|jwt|api-?key) +/i.exec(text)?.[0] ?? '';
    const rest = text.slice(scheme.length);
    if (name === 'authorization' && /^basic/i.test(scheme)) {
      const [user = '', ...others] = Buffer.from(rest, 'base64').toString().split(':');
      const password = others.join(':');
      // Some APIs take their key as the user name, with an empty or dummy password.
      const key = password.length > 1 ? 'username' : 'api-key';
      basic = [add('basic', key, user), add('basic', 'password', password)];
    } else fields.push({ name, scheme, slot: add('header', name, rest) });
  }
  const cookies = [...(headers.cookie ?? '').matchAll(/([^=;\s]+)=([^;]*)/g)].map(
    ([, name = '', text = '']) => ({ name, slot: add('cookie', name, text) }),
  );
  return (writer) => {
    // The action's cookie jar sends those that an earlier step received.
    const cookie = cookies
      .filter(({ slot }) => slot.origin?.kind !== 'issued' || !isFromJar(slot.origin.selector))
      .map(({ name, slot }) => `${name}=${writer.value(slot)}`)
      .join('; ');
    const written = fields.map(({ name, scheme, slot }) => [name, scheme + writer.value(slot)]);
    const [user = '', password = ''] = basic?.map((slot) => String(writer.value(slot))) ?? [];
    return {
      headers: { ...Object.fromEntries(written), ...siteOf(headers), ...(cookie && { cookie }) },
      ...(basic && { basicAuth: { user, password } }),
    };
  };
}

function isFromJar(selector: ValueSelector): boolean {
  return typeof selector !== 'string' && selector.cookie !== undefined;
}

/** CSRF checks compare these headers, so all three get the same replacement for the proxy. */
function siteOf({ host = 'localhost', origin, referer }: IncomingHttpHeaders): object {
  const site = PROXY_HOST.test(host) ? 'localhost' : host;
  const moved = (link: string): string =>
    URL.canParse(link) ? new URL(link).origin.replace(`//${host}`, `//${site}`) : 'null';
  return {
    ...((origin || referer || site !== 'localhost') && { host: site }),
    ...(origin && { origin: moved(origin) }),
    ...(referer && { referer: `${moved(referer)}/` }),
  };
}
