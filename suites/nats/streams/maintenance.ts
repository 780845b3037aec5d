// Administrative operations on the streams that the `streams` workload is using.

import type { NatsConnection } from 'nats';
import type { MaintenanceDefinition } from 'ordeal';
import { connect } from '../connect.ts';
import { localStreams, request } from './api.ts';
import { ACTIVE_STREAMS } from './generator.ts';

const timeoutMs = 3_000;

export const streamMaintenance: readonly MaintenanceDefinition[] = [
  onNewestStreams('backup', async (connection, stream) => {
    const inbox = `backups.${connection.info?.server_name}.${connection.info?.client_id}.${stream}`;
    const chunks = connection.subscribe(inbox);
    const body = { deliver_subject: inbox };
    await request(connection, `$JS.API.STREAM.SNAPSHOT.${stream}`, body, { timeoutMs });
    for await (const chunk of chunks) {
      if (chunk.data.length === 0) return;
      chunk.respond();
    }
    throw new Error('the connection closed during the backup');
  }),
  onNewestStreams('step-down', (connection, stream) =>
    // A server without a cluster has no leaders.
    connection.info?.cluster === undefined
      ? Promise.resolve()
      : request(connection, `$JS.API.STREAM.LEADER.STEPDOWN.${stream}`, null, { timeoutMs }),
  ),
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
      const connection = await connect(node);
      const close = (): Promise<void> => connection.close();
      signal.addEventListener('abort', close);
      try {
        signal.throwIfAborted();
        await Promise.any(newest.map((stream) => perform(connection, stream.name)));
      } finally {
        signal.removeEventListener('abort', close);
        await close();
      }
    },
  };
}
