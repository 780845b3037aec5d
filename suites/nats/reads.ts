// The two ways to read a set, which is the messages of one subject.

import type { JetStreamManager, NatsConnection, NatsError } from 'nats';
import { readBatch } from './batch.ts';
import { ErrorCode } from './streams/api.ts';

/**
 * Reads all messages of a subject with a temporary consumer. Rejects if the consumer's replica is
 * behind the leader, or does not deliver all of its messages.
 */
export async function readAll(
  manager: JetStreamManager,
  connection: NatsConnection,
  stream: string,
  subject: string,
): Promise<number[]> {
  const { AckPolicy, createInbox, JSONCodec } = await import('nats');
  const { name, num_pending: count } = await manager.consumers.add(stream, {
    ...{ ack_policy: AckPolicy.None, filter_subject: subject },
    ...{ mem_storage: true, num_replicas: 1, inactive_threshold: 5_000_000_000 },
  });
  const { state } = await manager.streams.info(stream, { subjects_filter: subject });
  if (count < (state.subjects?.[subject] ?? 0)) throw new Error('the replica is behind');
  const inbox = createInbox();
  const request = JSONCodec().encode({ batch: count, no_wait: true });
  let elements: number[] = [];
  if (count > 0) {
    const replies = connection.subscribe(inbox, { max: count });
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`, request, { reply: inbox });
    elements = await readBatch(replies, count);
  }
  await manager.consumers.delete(stream, name);
  return elements;
}

/** Reads all messages of a subject one by one, with a request that only the leader answers. */
export async function readFromLeader(
  manager: JetStreamManager,
  stream: string,
  subject: string,
  signal: AbortSignal,
): Promise<number[]> {
  const elements: number[] = [];
  const request = { seq: 1, next_by_subj: subject };
  try {
    for (;;) {
      signal.throwIfAborted();
      const message = await manager.streams.getMessage(stream, request);
      elements.push(Number(message.string()));
      request.seq = message.seq + 1;
    }
  } catch (error) {
    if ((error as NatsError).api_error?.err_code === ErrorCode.noMessage) return elements;
    throw error;
  }
}
