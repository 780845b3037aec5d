// The requests of the `streams` workload to the JetStream API and to a server's monitoring port.

import type { NatsConnection, StreamInfo } from 'nats';
import type { Links } from 'ordeal';
import type { Message } from './types.ts';

export const ErrorCode = { noMessage: 10_037, otherConfig: 10_058, noStream: 10_059 } as const;

/** A server drops API requests if too many are pending. */
export const PENDING_READS = 50;

export class ApiError extends Error {
  readonly errorCode: number;

  constructor(description: string, errorCode: number) {
    super(description);
    this.errorCode = errorCode;
  }
}

/** Resolves to null if the reply has the error code `absent`, and rejects on any other error. */
export async function request<Reply>(
  connection: NatsConnection,
  subject: string,
  body: object | null,
  { timeoutMs, absent }: { readonly timeoutMs: number; readonly absent?: number },
): Promise<Reply | null> {
  const payload = body === null ? '' : JSON.stringify(body);
  const response = await connection.request(subject, payload, { timeout: timeoutMs });
  const reply = response.json<Reply & { error?: { err_code: number; description: string } }>();
  if (reply.error === undefined) return reply;
  if (absent !== undefined && reply.error.err_code === absent) return null;
  throw new ApiError(reply.error.description, reply.error.err_code);
}

/** With a `subject`, reads its first message at or after `seq`. */
export async function readFromLeader(
  connection: NatsConnection,
  name: string,
  seq: number,
  timeoutMs: number,
  subject?: string,
): Promise<Message | null> {
  const reply = await request<{ message: { data: string; seq: number } }>(
    connection,
    `$JS.API.STREAM.MSG.GET.${name}`,
    { seq, next_by_subj: subject },
    { timeoutMs, absent: ErrorCode.noMessage },
  );
  return reply && decode(atob(reply.message.data), reply.message.seq);
}

export async function readFromAnyReplica(
  connection: NatsConnection,
  name: string,
  seq: number,
  timeout: number,
): Promise<Message | null> {
  const subject = `$JS.API.DIRECT.GET.${name}`;
  const reply = await connection.request(subject, JSON.stringify({ seq }), { timeout });
  const { headers } = reply;
  if (headers?.code === 404) return null;
  if (!headers?.has('Nats-Sequence'))
    throw new Error(`expected a message, got ${headers?.status || reply.string()}`);
  return decode(reply.string(), Number(headers.get('Nats-Sequence')));
}

function decode(payload: string, sequence: number): Message {
  const { incarnation, element } = JSON.parse(payload) as Message;
  return { incarnation, element, sequence };
}

/** The node's own replicas, which the JetStream API cannot address. */
export async function localStreams(
  { url }: Pick<Links, 'url'>,
  node: string,
  signal: AbortSignal,
): Promise<readonly StreamInfo[]> {
  const query = 'accounts=true&streams=true&config=true';
  const response = await fetch(`${url('monitor', node)}/jsz?${query}`, { signal });
  const { account_details: accounts = [] } = (await response.json()) as {
    readonly account_details?: readonly { readonly stream_detail?: readonly StreamInfo[] }[];
  };
  return accounts.flatMap((account) => account.stream_detail ?? []);
}
