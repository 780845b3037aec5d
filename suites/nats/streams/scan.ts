// Reads the messages of an incarnation before its deletion. A deposed leader may reply, so "no message"
// proves nothing. But replicas store messages in order: a reply that skips one proves its loss.

import { ApiError, ErrorCode, PENDING_READS } from './api.ts';
import type { Message } from './types.ts';

/**
 * Returns a prefix of the messages, or null if the stream was not found. `readNext` returns the
 * incarnation's first message at or after a sequence number. Each call may reach another replica.
 */
export async function scan(
  readNext: (sequence: number) => Promise<Message | null>,
  signal: AbortSignal,
): Promise<Message[] | null> {
  const messages: Message[] = [];
  let next = 1;
  try {
    // The first request goes alone, because the stream may be gone or have no leader.
    for (let length = 1; ; length = PENDING_READS) {
      signal.throwIfAborted();
      const first = next;
      const batch = await Promise.all(Array.from({ length }, (_, at) => readNext(first + at)));
      while (next < first + length) {
        const message = batch[next - first];
        if (!message) return messages;
        if (message.sequence < next)
          throw new Error(`expected sequence number ${next} or later, got ${message.sequence}`);
        messages.push(message);
        next = message.sequence + 1;
      }
    }
  } catch (error) {
    if (error instanceof ApiError && error.errorCode === ErrorCode.noStream) return null;
    throw error;
  }
}
