// The `set` workload. Each set is a subject of one stream, and each element is a message.

import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection, NatsError } from 'nats';
import { attempt, fail, info, type Links, ok, type WorkloadClients } from 'ordeal';
import { hasNoResponders, type Session } from './connect.ts';
import { readAll, readFromLeader } from './reads.ts';
import { ErrorCode } from './streams/api.ts';

/** The timeout of a request that the suite repeats, and the pause before the next attempt. */
export const RETRY_MS = 200;

export function setClient(
  stream: string,
  { options }: Links,
  session: Session,
): WorkloadClients['set'] {
  return {
    async add(set, element, { signal, timeoutMs }) {
      const publish = async (connection: NatsConnection, timeout: number): Promise<void> => {
        signal.throwIfAborted();
        const msgID = `${set}/${element}`;
        await connection
          .jetstream()
          .publish(`${stream}.${set}`, String(element), { msgID, timeout });
      };
      // Only the suite has this option, which tests the deduplication of messages.
      if (options['publish'] !== 'until-acknowledged') {
        return session.connection().then(
          (connection) =>
            attempt(() => publish(connection, timeoutMs), { definite: hasNoResponders }),
          (error) => fail('unreachable', String(error)),
        );
      }
      while (!signal.aborted) {
        try {
          await publish(await session.connection(), RETRY_MS);
          return ok();
        } catch {
          await delay(RETRY_MS);
        }
      }
      return info('unacknowledged');
    },
    async read(set, { signal }) {
      const connection = await session.connection();
      const manager = await connection.jetstreamManager({ checkAPI: false });
      const subject = `${stream}.${set}`;
      try {
        return options['reads'] === 'leader'
          ? await readFromLeader(manager, stream, subject, signal)
          : await readAll(manager, connection, stream, subject);
      } catch (error) {
        // A stream that no longer exists has lost all its messages.
        if ((error as NatsError).api_error?.err_code === ErrorCode.noStream) return [];
        throw error;
      }
    },
  };
}
