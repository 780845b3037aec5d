// Follows the redirects of an operation. `fetch` would hide them: a receipt page that is down would
// look like a refused write, and a login page like an acknowledgement.

import { messageOf } from '../../base/errors.ts';
import {
  type FilledRequest,
  type HttpResponse,
  REDIRECTS,
  REDIRECTS_MAX,
  type Send,
} from './send.ts';

/** Only these statuses say that the request was not performed. */
const RESEND = [307, 308];
/** Like `fetch`, never send these headers to another origin. */
const CREDENTIALS = ['authorization', 'proxy-authorization', 'cookie', 'host'];

export interface RedirectSettings {
  readonly send: Send;
  readonly signal: AbortSignal;
  /** Statuses to which the config gives a meaning. They are not followed. */
  readonly listed: readonly unknown[];
  /** Whether the operation's result is in the response. */
  readonly hasResult: boolean;
  readonly onRedirect?: (target: URL) => void;
}

/** After a redirect, rejects only with errors that `attempt` treats as indeterminate. */
export async function followRedirects(
  request: FilledRequest,
  { send, signal, listed, hasResult, onRedirect }: RedirectSettings,
): Promise<HttpResponse> {
  let response = await send(request, signal);
  if (!REDIRECTS.includes(response.status)) return response;
  const { url, method } = request;
  const headers = { ...request.headers };
  const sendTo = ({ href }: URL): Promise<HttpResponse> =>
    send({ ...request, url: href, headers }, signal);
  const isRead = method === 'GET' && hasResult;
  const first = new URL(url);
  let current = first;
  let mayHaveHappened = false;
  for (let redirects = 0; ; redirects++) {
    const { status } = response;
    const location = response.headers.get('location');
    if (!REDIRECTS.includes(status) || listed.includes(status) || location === null) {
      const isElsewhere = !isSameResource(first, current) && !endsAlike(first, current);
      const hasOtherPath = first.pathname !== current.pathname;
      return redirects === 0
        ? response
        : { ...response, redirect: { mayHaveHappened, isElsewhere, hasOtherPath } };
    }
    const next = new URL(location, current);
    // Without the query, which may hold a secret.
    const text = `status ${status}: redirect to ${next.origin}${next.pathname}`;
    const isOtherOrigin = next.origin !== current.origin;
    const mayResend =
      RESEND.includes(status) || (status !== 303 && method !== 'POST' && isOtherOrigin);
    if (
      !next.protocol.startsWith('http') ||
      !(isRead || (mayResend && isSameResource(first, next)))
    ) {
      throw new Error(`${text}; list ${status} under ok or fail if it shows the outcome`);
    }
    if (redirects === REDIRECTS_MAX) throw new Error(`${text}: too many redirects`);
    if (isOtherOrigin) for (const name of CREDENTIALS) delete headers[name];
    mayHaveHappened ||= !RESEND.includes(status);
    current = next;
    onRedirect?.(next);
    response = await sendTo(next).catch((error: Error) => {
      throw new Error(`${text}: ${messageOf(error)}`);
    });
  }
}

/** Allows another host, a path prefix, a trailing slash and additional parameters. */
function isSameResource(requested: URL, target: URL): boolean {
  const pathOf = ({ pathname }: URL): string => pathname.replace(/(?<=.)\/$/, '');
  return (
    pathOf(target).endsWith(pathOf(requested)) &&
    [...requested.searchParams].every(([name, value]) => target.searchParams.has(name, value))
  );
}

/** A read of `/kv/KEY` may move to `/v2/keys/KEY`. */
function endsAlike(requested: URL, target: URL): boolean {
  const endOf = ({ pathname, search }: URL): string => pathname.replace(/.*\/(?=.)/, '') + search;
  return endOf(requested) === endOf(target);
}
