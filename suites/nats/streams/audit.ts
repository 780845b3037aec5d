// Reads the final state of the streams: every node's replicas, and the leaders' messages.

import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection, StreamInfo } from 'nats';
import type { Links } from 'ordeal';
import { ErrorCode, localStreams, PENDING_READS, readFromLeader, request } from './api.ts';
import { AGREEMENT_MS, isAgreed } from './replicas.ts';
import type { AuditedStream, Message, Placement, Replica } from './types.ts';

const POLL_MS = 500;
/** A stream without a leader may not reply at all. */
const REQUEST_MS = 3_000;

export async function audit(
  links: Links,
  connection: NatsConnection,
  names: readonly string[],
  signal: AbortSignal,
): Promise<AuditedStream[]> {
  const survey = (): Promise<Placement[]> => placements(links, connection, names, signal);
  let before = await survey();
  for (let waited = 0; waited < AGREEMENT_MS && !before.every(isAgreed); waited += POLL_MS) {
    await delay(POLL_MS, undefined, { signal });
    before = await survey();
  }
  const streams: AuditedStream[] = [];
  for (const stream of before)
    streams.push({ ...stream, messages: await readMessages(connection, stream, signal) });
  // An indeterminate request can take effect even now.
  const leaders = (all: Placement[]): string => JSON.stringify(all.map(({ leader }) => leader));
  if (leaders(await survey()) !== leaders(before))
    throw new Error('a stream changed while it was read');
  return streams;
}

async function placements(
  links: Links,
  connection: NatsConnection,
  names: readonly string[],
  signal: AbortSignal,
): Promise<Placement[]> {
  const local = await Promise.all(links.nodes.map((node) => localStreams(links, node, signal)));
  const place = async (name: string): Promise<Placement> => {
    const stream = await request<StreamInfo>(connection, `$JS.API.STREAM.INFO.${name}`, null, {
      timeoutMs: REQUEST_MS,
      absent: ErrorCode.noStream,
    });
    const size = stream?.config.num_replicas ?? 0;
    if (size > 1 && !stream?.cluster?.leader) throw new Error(`stream ${name} has no leader`);
    const replicas = links.nodes.flatMap((node, index) => {
      const own = local[index]?.find(({ config }) => config.name === name);
      return own === undefined ? [] : [[node, replicaOf(own)] as const];
    });
    return {
      name,
      leader: stream && replicaOf(stream),
      size,
      replicas: Object.fromEntries(replicas),
    };
  };
  return Promise.all(names.map(place));
}

function replicaOf({ config, state }: StreamInfo): Replica {
  const incarnation = Number(config.description);
  return { incarnation, last: state.last_seq, count: state.messages, bytes: state.bytes };
}

async function readMessages(
  connection: NatsConnection,
  { name, leader }: Placement,
  signal: AbortSignal,
): Promise<Message[]> {
  const last = leader?.last ?? 0;
  const messages: Message[] = [];
  for (let read = 0; read < last; read += PENDING_READS) {
    signal.throwIfAborted();
    const batch = Array.from({ length: Math.min(PENDING_READS, last - read) }, (_, offset) =>
      readFromLeader(connection, name, read + offset + 1, REQUEST_MS),
    );
    messages.push(...(await Promise.all(batch)).filter((message) => message !== null));
  }
  return messages;
}
