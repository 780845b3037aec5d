// Decodes the replies to a pull request of a JetStream consumer.

import type { Msg } from 'nats';

/**
 * Returns the `count` elements of a batch, and rejects if it is incomplete. The server ends a batch
 * early with an empty status message, and `replies` ends without an error if its connection closes.
 */
export async function readBatch(
  replies: AsyncIterable<Pick<Msg, 'headers' | 'string'>>,
  count: number,
): Promise<number[]> {
  const elements: number[] = [];
  for await (const reply of replies) {
    const { headers } = reply;
    if (headers?.code) {
      throw new Error(`expected a message, got status ${headers.code} ${headers.description}`);
    }
    elements.push(Number(reply.string()));
  }
  if (elements.length < count)
    throw new Error(`expected ${count} messages, got ${elements.length}`);
  return elements;
}
