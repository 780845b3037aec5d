// Checks that the nodes are one cluster, and then creates the main queue.

import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import type { Links } from 'ordeal';
import { isMissingQueue, withChannel } from './connect.ts';
import { declare, MAIN_QUEUE } from './declare.ts';

const RESOURCE_LOCKED = 405;
/**
 * Raft's failure detector polls every 5 s, and reports only a node that an earlier poll found alive.
 * The loss of a node that has just joined goes unnoticed until Erlang's own timeout, a minute later.
 */
const DETECTOR_MS = 6_000;

export function prepare(cluster: Links, signal: AbortSignal): Promise<void> {
  return withChannel(cluster, signal, async (channel) => {
    // A quorum queue gets no replica on a node that joins later.
    const probe = `ordeal-probe-${randomUUID()}`;
    await channel.assertQueue(probe, {
      exclusive: true,
      durable: false,
      arguments: { 'x-queue-type': 'classic' },
    });
    // Tests the permissions to write and to read.
    channel.sendToQueue(probe, Buffer.from('unused'));
    await channel.waitForConfirms();
    await channel.get(probe, { noAck: true });
    for (const node of cluster.nodes) {
      await withChannel(cluster, signal, (other) => other.checkQueue(probe), node).catch(
        (error: unknown) => {
          if (isMissingQueue(error))
            throw new Error(
              `the cluster did not form: ${node} does not see the queues of ${cluster.home}`,
            );
          if (Object(error).code !== RESOURCE_LOCKED) throw error;
        },
      );
    }
    await channel.deleteQueue(probe);
    // An attached cluster may have the messages and the settings of an earlier run.
    await channel.deleteQueue(MAIN_QUEUE);
    await declare(channel, MAIN_QUEUE, cluster);
    if (cluster.nodes.length > 1) await delay(DETECTOR_MS, undefined, { signal });
  });
}
