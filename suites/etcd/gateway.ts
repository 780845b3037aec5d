// What clients send to etcd's HTTP gateway, which speaks JSON in the place of gRPC: keys and values
// in base64, and numbers of 64 bits as texts.

import type { IncomingMessage } from 'node:http';
import { isTokenRefusal, type Token, tokenFor } from './tokens.ts';
import { type GatewayRequest, type MemberLinks, send, textOf } from './transport.ts';

export const base64 = (value: string | number) => Buffer.from(String(value)).toString('base64');

/** Applies the setting `prefix`. */
export const prefixed = ({ options }: MemberLinks, key: string): string =>
  `${options?.['prefix'] ?? ''}${key}`;

/** The keys below `directory`, which has no prefix yet. '0' is the character after '/'. */
export function rangeOf(links: MemberLinks, directory: string): object {
  const path = prefixed(links, directory);
  return { key: base64(`${path}/`), range_end: base64(`${path}0`) };
}

/** A key as it is stored. */
export interface Pair {
  readonly key: string;
  readonly value: string;
  readonly create_revision: string;
  readonly mod_revision: string;
}

/** Values are stored as JSON. */
export const valueIn = <T>({ value }: Pair): T =>
  JSON.parse(Buffer.from(value, 'base64').toString());
export const put = (key: string, value: unknown) => ({
  key: base64(key),
  value: base64(JSON.stringify(value)),
});

/** What is used of etcd's answers: each has some of it. */
export interface Reply {
  readonly header: {
    readonly cluster_id?: string;
    readonly member_id: string;
    readonly revision: string;
  };
  readonly leader?: string;
  readonly version?: string;
  readonly kvs?: readonly [Pair, ...Pair[]];
  readonly succeeded?: boolean;
  readonly responses?: readonly {
    readonly response_range?: { readonly kvs?: readonly [Pair, ...Pair[]] };
    readonly response_delete_range?: { readonly deleted?: string };
  }[];
  /** Of a lease. */
  readonly ID?: string;
  /** The key that holds a lock. */
  readonly key?: string;
  readonly result?: Update;
  readonly members?: readonly Member[];
}

export interface Member {
  readonly ID: string;
  readonly name?: string;
  readonly clientURLs?: readonly string[];
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

/** One answer of several to the same request. */
export interface Update {
  readonly header?: Reply['header'];
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly compact_revision?: string;
  readonly TTL?: string;
  /** Why etcd refused or ended a watch. */
  readonly cancel_reason?: string;
  readonly events?: readonly { readonly kv: Pair; readonly type?: 'PUT' | 'DELETE' }[];
}

/** Of an error; from https://grpc.io/docs/guides/status-codes/. */
export const NOT_FOUND = 5;

/** Sends a request to the client's own member. */
export async function post(
  links: MemberLinks,
  path: string,
  body: object,
  signal?: AbortSignal,
): Promise<Reply> {
  const { response } = await sendWithLogin(links, { path: `/v3/${path}`, body, signal });
  return JSON.parse(await textOf(response));
}

/** The answers to a request that has many. */
export async function* stream(
  links: MemberLinks,
  path: string,
  body: object,
  signal: AbortSignal,
  followUp?: GatewayRequest['followUp'],
): AsyncGenerator<Update> {
  const request = { path: `/v3/${path}`, body, followUp, signal };
  const { response, token } = await sendWithLogin(links, request);
  let text = '';
  for await (const chunk of response) {
    text += chunk;
    const lines = text.split('\n');
    text = lines.pop() ?? '';
    for (const line of lines) {
      const update = (JSON.parse(line) as Reply).result ?? {};
      if (update.cancel_reason) {
        // Some versions report an expired token as "permission denied".
        token.discard();
        throw new Error(update.cancel_reason);
      }
      yield update;
    }
  }
}

async function sendWithLogin(
  links: MemberLinks,
  request: GatewayRequest,
  isFirst = true,
): Promise<{ readonly response: IncomingMessage; readonly token: Token }> {
  const token = await tokenFor(links);
  try {
    return { response: await send(links, { ...request, token: token.value }), token };
  } catch (error) {
    if (!isTokenRefusal(error)) throw error;
    token.discard();
    if (isFirst && hadNoEffect(request, error)) return sendWithLogin(links, request, false);
    throw error;
  }
}

/**
 * A member looks up the token before it proposes a request. The other refusals come after the
 * commit, from each member separately. A lock takes several requests inside the server.
 */
function hadNoEffect({ path }: GatewayRequest, error: unknown): boolean {
  return path !== '/v3/lock/lock' && String(error).includes('invalid auth token');
}
