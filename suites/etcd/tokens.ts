// Logins. A token expires, is lost when its member restarts, and is outdated by a change of users.

import { type MemberLinks, send, textOf } from './transport.ts';

/** A login needs a quorum. One that started in a partition must not delay clients long after it. */
const LOGIN_MS = 3_000;
/** With a client certificate, a missing token is reported as "permission denied". */
const TOKEN_REFUSED =
  /invalid auth token|revision (of auth store|in header) is old|user name is empty|permission denied/;

/** By run and member. Clients share a token, because etcd spends about 100 ms on each password. */
const tokens = new Map<string, Promise<string>>();

export interface Token {
  /** Empty without a login. */
  readonly value: string;
  /** Makes the next request log in again. */
  discard(): void;
}

export async function tokenFor(links: MemberLinks): Promise<Token> {
  const { user, password = '', session } = links.options ?? {};
  if (user === undefined) return { value: '', discard: () => undefined };
  const key = `${session} ${links.home} ${user}`;
  const login = tokens.get(key) ?? logIn(links, String(user), String(password));
  tokens.set(key, login);
  const discard = (): void => {
    if (tokens.get(key) === login) tokens.delete(key);
  };
  try {
    return { value: await login, discard };
  } catch (cause) {
    discard();
    // The operation was not sent, so it fails as definitely as a refused connection.
    throw Object.assign(new Error((cause as Error).message, { cause }), { code: 'ECONNREFUSED' });
  }
}

export function isTokenRefusal(error: unknown): boolean {
  return error instanceof Error && 'grpc' in error && TOKEN_REFUSED.test(error.message);
}

async function logIn(links: MemberLinks, name: string, password: string): Promise<string> {
  const signal = AbortSignal.timeout(LOGIN_MS);
  try {
    const response = await send(links, {
      path: '/v3/auth/authenticate',
      body: { name, password },
      signal,
    });
    const { token } = JSON.parse(await textOf(response));
    links.conceal?.(token);
    // etcd also logs a simple token without the index after its dot.
    links.conceal?.(token.replace(/\.\d+$/, ''));
    return token;
  } catch (error) {
    // etcd's own client also continues without a token.
    if (String(error).includes('authentication is not enabled')) return '';
    throw error;
  }
}
