// What clients send to etcd's HTTP gateway, which speaks JSON in the place of gRPC: keys and values
// in base64, and numbers of 64 bits as texts.

import { Agent, type IncomingMessage, request } from 'node:http';
import type { Links } from 'ordeal';

/** Closes idle connections, because the address of a node may soon belong to another cluster. */
const agent = new Agent({ keepAlive: true, timeout: 4_000 });

export const base64 = (value: string | number) => Buffer.from(String(value)).toString('base64');

/** A key as it is stored. */
export interface Pair {
  readonly key: string;
  readonly value: string;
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
  readonly header: { readonly member_id: string; readonly revision: string };
  readonly leader?: string;
  readonly version?: string;
  readonly kvs?: readonly [Pair, ...Pair[]];
  readonly succeeded?: boolean;
  readonly responses?: readonly { readonly response_range?: { readonly kvs?: readonly [Pair] } }[];
  /** Of a lease. */
  readonly ID?: string;
  /** The key that holds a lock. */
  readonly key?: string;
  readonly result?: Update;
  readonly members?: readonly Member[];
}

export interface Member {
  readonly ID: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

/** One answer of several to the same request. */
export interface Update {
  readonly TTL?: string;
  readonly events?: readonly { readonly kv: Pair }[];
}

/** Of an error; from https://grpc.io/docs/guides/status-codes/. */
export const NOT_FOUND = 5;

/** Asks the client's own node; an error has the `code` that gRPC gives it. */
export async function post(
  { url }: Pick<Links, 'url'>,
  path: string,
  body: object,
  signal?: AbortSignal,
): Promise<Reply> {
  return jsonOf<Reply>(await send(url('client'), path, body, signal));
}

/** The answers to a request that has many. */
export async function* stream(
  { url }: Pick<Links, 'url'>,
  path: string,
  body: object,
  signal: AbortSignal,
): AsyncGenerator<Update> {
  const response = await send(url('client'), path, body, signal);
  let text = '';
  for await (const chunk of response) {
    text += chunk;
    const lines = text.split('\n');
    text = lines.pop() ?? '';
    for (const line of lines) yield (JSON.parse(line) as Reply).result ?? {};
  }
}

/** Avoids `fetch`, which would take almost half of Ordeal's processor time in a sweep. */
async function send(
  url: string,
  path: string,
  body: object,
  signal: AbortSignal | undefined,
): Promise<IncomingMessage> {
  signal?.throwIfAborted();
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = request(`${url}/v3/${path}`, { method: 'POST', agent }, resolve);
    const abort = (): void => {
      reject(signal?.reason);
      sent.destroy();
    };
    signal?.addEventListener('abort', abort);
    sent.on('close', () => signal?.removeEventListener('abort', abort));
    sent.on('error', reject).end(JSON.stringify(body));
  });
  response.setEncoding('utf8');
  if (response.statusCode === 200) return response;
  const { code, message } = await jsonOf<{ code: number; message: string }>(response);
  throw Object.assign(new Error(message), { grpc: code });
}

async function jsonOf<T>(response: IncomingMessage): Promise<T> {
  let text = '';
  for await (const chunk of response) text += chunk;
  return JSON.parse(text);
}
