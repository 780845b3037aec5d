// Connects to one NATS server, without reconnecting or failing over to another.

import type { NatsConnection, NatsError } from 'nats';
import type { Links } from 'ordeal';

export async function connect({ address }: Pick<Links, 'address'>): Promise<NatsConnection> {
  const nats = await import('nats');
  const { host, port } = address('client');
  return nats.connect({
    ...{ servers: `${host}:${port}`, timeout: 1_000 },
    ...{ reconnect: false, ignoreClusterUpdates: true },
  });
}

/** The subject had no subscriber, so no server received the message. */
export const hasNoResponders = (error: unknown): boolean => (error as NatsError).code === '503';
