// The names and arguments of Ordeal's queues.

import type { Channel } from 'amqplib';
import type { Links } from 'ordeal';

/** The queue of a run's first key. Its name is fixed, so that the status can report its leader. */
export const MAIN_QUEUE = 'ordeal-k1';

/** RabbitMQ 4 drops a message after 20 deliveries, and RabbitMQ 3 has no value for "unlimited". */
const DELIVERY_LIMIT = 1_000_000;
/** RabbitMQ's default. It also applies if the clients know only a proxy. */
const USUAL_REPLICAS = 3;

/** On an attached cluster, keys have a prefix. */
export function queueOf(key: string): string {
  return /(^|-)k1$/.test(key) ? MAIN_QUEUE : `ordeal-${key}`;
}

export async function declare(
  channel: Channel,
  queue: string,
  { options, nodes }: Links,
  type = String(options['queueType']),
): Promise<void> {
  const quorum = {
    'x-quorum-initial-group-size': Number(
      options['replicas'] || Math.max(nodes.length, USUAL_REPLICAS),
    ),
    'x-delivery-limit': DELIVERY_LIMIT,
  };
  await channel.assertQueue(queue, {
    arguments: { 'x-queue-type': type, ...(type === 'quorum' && quorum) },
  });
}
