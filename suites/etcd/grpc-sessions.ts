// Keeps an HTTP/2 session to each member between status polls. A new session costs both ends more
// than the request that it carries.

import { type ClientHttp2Session, connect } from 'node:http2';
import { IDLE_MS, type MemberLinks } from './transport.ts';

const WITHOUT_TLS = {};
/** By TLS settings, because a reused session is not verified again, and then by URL. */
const pools = new WeakMap<object, Map<string, ClientHttp2Session>>();

/** Lends a session to `use`. After a failure, the next call opens a new one. */
export async function withSession<T>(
  links: MemberLinks,
  use: (session: ClientHttp2Session) => Promise<T>,
): Promise<T> {
  const [url, tls] = [links.url('client'), links.tls?.()];
  const settings = tls?.secureContext ?? WITHOUT_TLS;
  const idle = pools.get(settings) ?? new Map<string, ClientHttp2Session>();
  pools.set(settings, idle);
  const open = (): ClientHttp2Session => {
    // The request reports the errors of its session.
    const opened = connect(url, { ...tls }).on('error', () => undefined);
    const discard = (): void => {
      if (idle.get(url) !== opened) return;
      idle.delete(url);
      opened.destroy();
    };
    opened.setTimeout(IDLE_MS);
    return opened.on('timeout', discard).on('close', discard);
  };
  const kept = idle.get(url);
  const session = kept === undefined || kept.closed || kept.destroyed ? open() : kept;
  idle.delete(url);
  session.ref();
  try {
    const result = await use(session);
    session.unref();
    idle.get(url)?.destroy();
    idle.set(url, session);
    return result;
  } catch (error) {
    session.destroy();
    throw error;
  }
}
