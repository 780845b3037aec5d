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

/**
 * The subject had no subscriber, so no server received the message. JetStream's error replies use
 * the same code, for example if the leader cannot store a message that it has already replicated.
 */
export function hasNoResponders(error: unknown): boolean {
  const { code, api_error: reply } = error as NatsError;
  return code === '503' && reply === undefined;
}
