// Administrative operations on the streams that the `streams` workload is using.

import type { NatsConnection } from 'nats';
import type { MaintenanceDefinition } from 'ordeal';
import { withConnection } from '../connect.ts';
import { backup, stepDown } from '../maintenance.ts';
import { localStreams } from './api.ts';
import { ACTIVE_STREAMS } from './generator.ts';

export const streamMaintenance: readonly MaintenanceDefinition[] = [
  onNewestStreams('backup', backup),
  onNewestStreams('step-down', stepDown),
];

/** Clients may delete a stream meanwhile, so the command ends with its first success. */
function onNewestStreams(
  name: string,
  perform: (connection: NatsConnection, stream: string) => Promise<unknown>,
): MaintenanceDefinition {
  return {
    name,
    workloads: ['streams'],
    async run(node, signal) {
      const newest = (await localStreams(node, node.home, signal))
        .map(({ config }) => config)
        .sort((a, b) => Number(b.description ?? 0) - Number(a.description ?? 0))
        .slice(0, ACTIVE_STREAMS);
      await withConnection(node, signal, (connection) =>
        Promise.any(newest.map((stream) => perform(connection, stream.name))),
      );
    },
  };
}
